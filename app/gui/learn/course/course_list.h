#pragma once

#include "gui/learn/course/lab_info.h"

#include <QWidget>

#include <functional>

class QGridLayout;

namespace halab::app {

class ChapterCard;
class ExerciseRow;

/// The chapters side by side. For the keyboard it is one list: Tab leads to the exercise that was chosen last, arrows,
/// Home and End to the others.
class CourseList : public QWidget {
    Q_OBJECT

public:
    explicit CourseList(QWidget* parent = nullptr);

    void setChapters(const QList<ChapterInfo>& chapters);
    /// One entry an exercise; `next` is the place of the one to do now, from 0.
    void setProgress(const QList<LabProgress>& progress, int next);
    /// Returns how many exercises are left.
    int showOnly(const std::function<bool(const LabInfo&)>& wanted);
    void setColumns(int columns);
    /// Puts the keyboard on the first exercise that is shown.
    void focusFirst() const;
    /// Those that are not hidden, in teaching order.
    QList<ExerciseRow*> rows() const;

Q_SIGNALS:
    void chosen(const QString& labId);
    /// The keyboard is at this row: it should be in sight.
    void reached(QWidget* row);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void arrange();
    void setCurrent(ExerciseRow* row);
    ExerciseRow* inOtherChapter(int by) const;

    QList<ChapterCard*> m_cards;
    QGridLayout* m_grid;
    ExerciseRow* m_current = nullptr; ///< the one that Tab leads to
    int m_columns = 1;
};

} // namespace halab::app
