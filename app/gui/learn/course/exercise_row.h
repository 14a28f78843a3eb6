#pragma once

#include "gui/learn/course/lab_info.h"

#include <QAbstractButton>

class QTimer;

namespace halab::app {

/// One row of a ChapterCard, showing an exercise's number, title, level and progress. Clicking it opens or resumes the
/// exercise.
class ExerciseRow : public QAbstractButton {
    Q_OBJECT

public:
    /// `prerequisites` describes what the exercise's chapter builds on.
    ExerciseRow(const LabInfo& lab, const QString& prerequisites, QWidget* parent = nullptr);

    const LabInfo& lab() const { return m_lab; }
    /// `isNext` highlights this row as the recommended exercise.
    void setProgress(const LabProgress& progress, bool isNext);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    /// Emitted when the row gains the keyboard focus.
    void focused();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    /// The rectangles in which the parts of the row are painted.
    struct Geometry {
        QRect number, title, subtitle, status;
    };
    Geometry computeGeometry(int width) const;
    QString subtitleText() const; ///< level and duration, or the load error
    QString statusText() const; ///< the points or "next", shown on the right
    void updateToolTipAndAccessibleText();
    void paintNumber(QPainter& painter, const QRectF& ring) const;

    LabInfo m_lab;
    QString m_baseToolTip; ///< learning outcomes and prerequisites
    LabProgress m_progress;
    bool m_isNext = false;
    QTimer* m_toolTipTimer; ///< shows the tooltip after the row is focused by keyboard
};

} // namespace halab::app
