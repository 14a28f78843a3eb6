#pragma once

#include "gui/learn/course/lab_info.h"

#include <QWidget>

#include <functional>

class QGridLayout;

namespace halab::app {

class ChapterCard;
class ExerciseRow;

/// A grid of chapter cards that acts as one list for the keyboard. Tab goes to the current exercise, and the arrow,
/// Home and End keys move between exercises.
class CourseList : public QWidget {
    Q_OBJECT

public:
    explicit CourseList(QWidget* parent = nullptr);

    void setChapters(const QList<ChapterInfo>& chapters);
    /// Shows the student's progress in all chapters. `progress` has one entry per exercise. `nextIndex` is the
    /// zero-based index of the recommended exercise.
    void setProgress(const QList<LabProgress>& progress, int nextIndex);
    /// Shows only the matching exercises and returns their number.
    int applyFilter(const std::function<bool(const LabInfo&)>& matches);
    void setColumns(int columns);
    /// Focuses the first visible exercise.
    void focusFirst() const;
    /// Returns the ID of the exercise that has the keyboard focus, or an empty string.
    QString focusedLabId() const;
    /// Returns the rows that pass the filter, in teaching order.
    QList<ExerciseRow*> visibleRows() const;

Q_SIGNALS:
    void labActivated(const QString& labId);
    void presentRequested(const QString& labId);
    /// Emitted when a row gains the focus, so that the owner can scroll it into view.
    void rowFocused(QWidget* row);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void layOutCards();
    void setCurrent(ExerciseRow* row);
    ExerciseRow* rowInAdjacentChapter(int direction) const;

    QList<ChapterCard*> m_cards;
    QGridLayout* m_grid;
    ExerciseRow* m_current = nullptr; ///< the only row that is a tab stop
    int m_columns = 1;
};

} // namespace halab::app
