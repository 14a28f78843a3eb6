#pragma once

#include "gui/learn/course/lab_info.h"

#include <QFrame>

#include <functional>

class QLabel;

namespace halab::app {

class ExerciseRow;
class WrapLabel;

/// A chapter of the course with its exercises.
class ChapterCard : public QFrame {
    Q_OBJECT

public:
    explicit ChapterCard(const ChapterInfo& chapter, QWidget* parent = nullptr);

    const QList<ExerciseRow*>& rows() const { return m_rows; }
    /// `progress` has one entry a row; `next` is the place of the one to do now, if it is among them.
    void setProgress(const QList<LabProgress>& progress, int next);
    /// Hides the other rows, and itself if none is left. Returns how many are.
    int showOnly(const std::function<bool(const LabInfo&)>& wanted);

private:
    void dress();
    void showState();

    QList<ExerciseRow*> m_rows;
    WrapLabel* m_title;
    QLabel* m_state;
    int m_done = 0, m_exercises = 0; ///< its challenge is an extra, and counts in neither
};

} // namespace halab::app
