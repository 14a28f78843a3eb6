#pragma once

#include "gui/learn/course/lab_info.h"

#include <QAbstractButton>

class QTimer;
class QToolButton;

namespace halab::app {

/// One row of a ChapterCard, showing an exercise's number, title, level and progress. Clicking it opens or resumes the
/// exercise.
class ExerciseRow : public QAbstractButton {
    Q_OBJECT

public:
    /// Creates the row for `lab`. `prerequisites` describes the prior knowledge that the exercise's chapter needs, for
    /// the tooltip.
    ExerciseRow(const LabInfo& lab, const QString& prerequisites, QWidget* parent = nullptr);

    const LabInfo& lab() const { return m_lab; }
    /// Shows the student's progress in this exercise. If `isNext` is true, highlights the row as the recommended
    /// exercise.
    void setProgress(const LabProgress& progress, bool isNext);

    /// Sets whether Tab stops at this row and at its Present button.
    void setTabStop(bool isTabStop);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    void presentRequested();
    /// Emitted when the row gains the keyboard focus.
    void focused(Qt::FocusReason reason);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    /// The rectangles in which the parts of the row are painted.
    struct Geometry {
        QRect number, title, subtitle, status, present;
    };
    Geometry computeGeometry(int width) const;
    QString subtitleText() const; ///< level and duration, or the load error
    /// Returns the text at the right of the row: the points earned, "next" for the recommended exercise, or an empty
    /// string.
    QString statusText() const;
    void applyTheme();
    void updateToolTipAndAccessibleText();
    void paintNumber(QPainter& painter, const QRectF& ring) const;

    LabInfo m_lab;
    QString m_baseToolTip; ///< The fixed part of the row's tooltip: the exercise's learning outcomes and prerequisites.
    LabProgress m_progress;
    bool m_isNext = false;
    QTimer* m_toolTipTimer; ///< shows the tooltip after the row is focused by keyboard
    QToolButton* m_present;
};

} // namespace halab::app
