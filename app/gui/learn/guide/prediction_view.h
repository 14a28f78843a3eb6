#pragma once

// Widgets that compare the student's predictions with what the lab measured.

#include "exercise/guide_view.h"

#include <QFrame>
#include <QStringList>
#include <QWidget>

namespace halab::app {

/// Shows each prediction next to its outcome, one row per question. Durations also get a breakdown into their parts.
class PredictionView : public QWidget {
    Q_OBJECT

public:
    /// `answeredByLab` is true if the lab solved the step instead of the student.
    PredictionView(const std::vector<lab::QuestionView>& questions, bool byLab, QWidget* parent = nullptr);

Q_SIGNALS:
    void eventWanted(quint64 event);

private:
    void addNumbers(const std::vector<lab::QuestionView>& questions, bool byLab);
    void addChoice(const lab::QuestionView& question, bool byLab);
    void addSum(const lab::QuestionView& question);
};

/// Shows "You said 1. It was 2." with an explanation, in the step that reveals the outcome.
class PredictionAnswers : public QFrame {
    Q_OBJECT

public:
    explicit PredictionAnswers(QWidget* parent = nullptr);
    void show(const std::vector<lab::QuestionView>& predictions);

private:
    static QString sentenceOf(const lab::QuestionView& question);

    QStringList m_shown; ///< the displayed questions, verdicts and explanations
};

/// Returns true if the answer matches the outcome: exactly for a count or choice, approximately for a duration.
bool hasForeseen(const lab::QuestionView& question);

} // namespace halab::app
