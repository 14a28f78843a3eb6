#pragma once

#include <QStringList>
#include <QWidget>

namespace halab::app {

/// Progress indicator on the projector: shows the completed, current and upcoming steps of a lesson in a row, with a
/// dot for each moment of the current step.
class StepRow : public QWidget {
    Q_OBJECT

public:
    struct Place {
        QStringList steps;
        int step = -1; ///< Index into stepTitles; past the end if all steps are done.
        /// The displayed moment (1-based) and the number of moments so far in the current step.
        int moment = 0, moments = 0;
        bool isOpen = false;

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
