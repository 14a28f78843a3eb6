#pragma once

#include "gui/learn/course/lab_info.h"

#include <QFrame>

#include <functional>

class QLabel;

namespace halab::app {

class ExerciseRow;
class WrapLabel;

/// A card on the start page that shows one chapter and its exercises.
class ChapterCard : public QFrame {
    Q_OBJECT

public:
    explicit ChapterCard(const ChapterInfo& chapter, QWidget* parent = nullptr);

    const QList<ExerciseRow*>& rows() const { return m_rows; }
    /// Shows the student's progress in this chapter. `progress` has one entry per row. `nextIndex` is the row of the
    /// recommended exercise. Pass an out-of-range index if that exercise is in another chapter.
    void setProgress(const QList<LabProgress>& progress, int nextIndex);
    /// Shows only the matching rows, and hides the card if none match. Returns the number of visible rows.
    int applyFilter(const std::function<bool(const LabInfo&)>& matches);

private:
    void applyTheme();
    void updateStatusLabel();

    QList<ExerciseRow*> m_rows;
    WrapLabel* m_title;
    QLabel* m_statusLabel;
    /// The numbers of finished exercises and of all exercises in the chapter. Neither includes the optional challenge.
    int m_finishedCount = 0, m_exerciseCount = 0;
};

} // namespace halab::app
