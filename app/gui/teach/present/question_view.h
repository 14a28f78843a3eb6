#pragma once

#include "gui/teach/present/moment.h"

#include <QWidget>

namespace halab::app {

/// Shows a question on the projector in place of the topology view: the facts needed to answer it and the choices A, B,
/// C, D. Once the class's votes are revealed, each choice has a bar.
class QuestionView : public QWidget {
    Q_OBJECT

public:
    explicit QuestionView(QWidget* parent = nullptr);

    void showQuestion(const AskedQuestion& question);
    /// Sets the pixel size of the body text. If the content doesn't fit, facts are dropped first, and only then does
    /// the font shrink.
    void setLetters(int pixels);

    struct Row {
        QString letter; ///< "A", "B", …; empty if the question asks for a number.
        AskedQuestion::Choice choice;
        QRectF box;
    };
    struct Layout {
        int pixels = 0; ///< Size of the body text.
        QRectF ask;
        QStringList facts;
        QList<QRectF> factBoxes;
        QList<Row> rows;
        qreal bottom = 0;
    };
    /// Returns the layout that is painted at the widget's current size.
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
