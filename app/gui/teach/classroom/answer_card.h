#pragma once

#include "classroom/roster.h"
#include "gui/teach/present/lesson.h"

#include <QFrame>

class QComboBox;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// How many gave which answer, most first; a number, a length, and a tick where it is right.
class AnswerBars : public QWidget {
    Q_OBJECT

public:
    struct Row {
        QString answer;
        int seats = 0;
        bool isRight = false;

        bool operator==(const Row&) const = default;
    };

    explicit AnswerBars(QWidget* parent = nullptr);
    void set(const QList<Row>& rows);
    const QList<Row>& rows() const { return m_rows; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QList<Row> m_rows;
};

/// What the class says to one of the exercise's questions.
class AnswerCard : public QFrame {
    Q_OBJECT

public:
    /// Begins with the first question of its kind.
    AnswerCard(const QString& title, bool isPrediction, QWidget* parent = nullptr);

    void setLesson(const Lesson& lesson);
    void show(const classroom::Roster& roster);
    using QWidget::show;
    const QList<AnswerBars::Row>& rows() const { return m_bars->rows(); }

Q_SIGNALS:
    /// The reason of the right answer, for everybody.
    void explanationWanted(const QString& text);

private:
    const Lesson::Question* question() const;

    bool m_isPrediction;
    QList<Lesson::Question> m_offered;
    QComboBox* m_questions;
    WrapLabel* m_ask;
    AnswerBars* m_bars;
    QPushButton* m_explain;
};

/// Answers of a class to one question. The ones that an exercise offers stand there even if nobody gave them.
QList<AnswerBars::Row> countAnswers(const classroom::Roster& roster, const Lesson::Question& question);

} // namespace halab::app
