#pragma once

#include "gui/teach/present/moment.h"

#include <QWidget>

namespace halab::app {

/// A question for a whole room, in the picture's place: what one has to know for it, and the choices as A, B, C, D.
/// With the class's answers each choice has a bar.
class QuestionView : public QWidget {
    Q_OBJECT

public:
    explicit QuestionView(QWidget* parent = nullptr);

    void showQuestion(const AskedQuestion& question);
    /// Pixels of the smallest letters. Where all has no room, facts go first; letters get smaller only after that.
    void setLetters(int pixels);

    struct Row {
        QString letter; ///< "A"; none in front of a number
        AskedQuestion::Choice choice;
        QRectF box;
    };
    struct Layout {
        int pixels = 0; ///< of the smallest letters
        QRectF ask;
        QStringList facts;
        QList<QRectF> factBoxes;
        QList<Row> rows;
        qreal bottom = 0;
    };
    /// As it is painted.
    Layout layout() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Layout laidOut(const QStringList& facts, int pixels) const;
    void paintRow(QPainter& painter, const Row& row, const Layout& layout, int most) const;

    AskedQuestion m_question;
    int m_pixels = 30;
};

} // namespace halab::app
