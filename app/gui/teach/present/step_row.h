#pragma once

#include <QStringList>
#include <QWidget>

namespace halab::app {

/// The steps of a lesson in a row: what is done, where one is with its moments as dots, what comes.
class StepRow : public QWidget {
    Q_OBJECT

public:
    struct Place {
        QStringList steps;
        int step = -1; ///< behind the last: all are done
        int moment = 0, moments = 0; ///< of this step, until now
        bool isOpen = false; ///< more moments will come in it

        bool operator==(const Place&) const = default;
    };

    explicit StepRow(QWidget* parent = nullptr);
    void setPlace(const Place& place);
    void setLetters(int pixels);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    qreal widthOf(int step, bool isNamed) const;
    void paintStep(QPainter& painter, int step, qreal left, bool isNamed) const;
    void paintDots(QPainter& painter, qreal left) const;

    Place m_place;
    int m_pixels = 18;
};

} // namespace halab::app
