#pragma once

#include "gui/teach/present/lesson_moment.h"

#include <QWidget>

namespace halab::app {

/// Shows a question on the projector in place of the topology view: the facts needed to answer it and the choices A, B,
/// C, D. Once the class's votes are revealed, each choice has a bar.
class ProjectorQuestionView : public QWidget {
    Q_OBJECT

public:
    explicit ProjectorQuestionView(QWidget* parent = nullptr);

    void showQuestion(const PresentedQuestion& question);
    /// Sets the pixel size of the body text. If the content doesn't fit, the view first omits background facts of the
    /// question, and only then shrinks the font.
    void setFontPixelSize(int pixels);

    struct ChoiceRow {
        /// The letter that labels this answer choice, such as "A". Empty if the question asks for a number.
        QString letter;
        PresentedQuestion::Choice choice;
        QRectF box;
    };
    struct Layout {
        int fontPixelSize = 0; ///< Size of the body text.
        QRectF questionBox;
        QStringList facts;
        QList<QRectF> factBoxes;
        QList<ChoiceRow> rows;
        qreal bottom = 0;
    };
    /// Returns the layout that is painted at the widget's current size.
    Layout layout() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Layout computeLayout(const QStringList& facts, int pixels) const;
    void paintRow(QPainter& painter, const ChoiceRow& row, const Layout& layout, int highestVoteCount) const;

    PresentedQuestion m_question;
    int m_fontPixelSize = 30;
};

} // namespace halab::app
