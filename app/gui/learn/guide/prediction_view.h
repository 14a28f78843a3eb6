#pragma once

#include "exercise/guide_view.h"

#include <QFrame>
#include <QStringList>
#include <QWidget>

namespace halab::app {

/// What was said before, beside what came: a row a question, and for a time the sum that explains it.
class PredictionView : public QWidget {
    Q_OBJECT

public:
    /// `byLab`: the lab has answered, not the student.
    PredictionView(const std::vector<lab::QuestionView>& questions, bool byLab, QWidget* parent = nullptr);

Q_SIGNALS:
    void eventWanted(quint64 event);

private:
    void addNumbers(const std::vector<lab::QuestionView>& questions, bool byLab);
    void addChoice(const lab::QuestionView& question, bool byLab);
    void addSum(const lab::QuestionView& question);
};

/// "You said 1. It was 2.", and why, in the step that shows the truth.
class PredictionAnswers : public QFrame {
    Q_OBJECT

public:
    explicit PredictionAnswers(QWidget* parent = nullptr);
    void show(const std::vector<lab::QuestionView>& predictions);

private:
    static QString sentenceOf(const lab::QuestionView& question);

    QStringList m_shown; ///< each question, what is said to it, and the reason
};

/// Whether the answer was as good as right: exactly for a count or a choice, about for a time.
bool hasForeseen(const lab::QuestionView& question);

} // namespace halab::app
