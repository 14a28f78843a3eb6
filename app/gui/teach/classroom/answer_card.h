#pragma once

// Shows the teacher how the class has answered the exercise's questions.

#include "classroom/roster.h"
#include "gui/teach/present/lesson.h"

#include <QFrame>

class QComboBox;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// A bar chart of how many students gave each answer, most frequent first. Correct answers have a tick.
class AnswerBars : public QWidget {
    Q_OBJECT

public:
    struct Row {
        QString answer;
        int studentCount = 0;
        bool isCorrect = false;

        bool operator==(const Row&) const = default;
    };

    explicit AnswerBars(QWidget* parent = nullptr);
    void setRows(const QList<Row>& rows);
    const QList<Row>& rows() const { return m_rows; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QList<Row> m_rows;
};

/// A card that shows the class's answers to one selectable question of the exercise.
class AnswerCard : public QFrame {
    Q_OBJECT

public:
    /// Creates a card for the exercise's predictions if `isPrediction` is true, and for its other questions if false.
    /// The first question is preselected.
    AnswerCard(const QString& title, bool isPrediction, QWidget* parent = nullptr);

    void setLesson(const Lesson& lesson);
    void show(const classroom::Roster& roster);
    using QWidget::show;
    const QList<AnswerBars::Row>& rows() const { return m_bars->rows(); }

Q_SIGNALS:
    /// Asks to send the explanation of the correct answer to all students.
    void explanationRequested(const QString& text);

private:
    const Lesson::Question* selectedQuestion() const;
    void previewExplanation();

    bool m_isPrediction;
    int m_unansweredCount = 0; ///< Students who have not answered the selected question.
    QList<Lesson::Question> m_availableQuestions;
    QComboBox* m_questionCombo;
    WrapLabel* m_questionLabel;
    AnswerBars* m_bars;
    QPushButton* m_explainButton;
};

/// Counts the class's answers to one question and returns the six most frequent. Predefined choices are included even
/// if nobody chose them. A vote counts unless the voter has answered in their own lab.
QList<AnswerBars::Row> countAnswers(const classroom::Roster& roster, const Lesson::Question& question);

} // namespace halab::app
