#pragma once

#include "gui/learn/course/lab_info.h"

#include <QAbstractButton>

class QTimer;

namespace halab::app {

/// An exercise as a line of its chapter: number, title, level, and how far the student is. Pressing it opens it, where
/// it was left.
class ExerciseRow : public QAbstractButton {
    Q_OBJECT

public:
    /// `needs` is what its chapter builds on.
    ExerciseRow(const LabInfo& lab, const QString& needs, QWidget* parent = nullptr);

    const LabInfo& lab() const { return m_lab; }
    /// `isNext`: it is the answer to "what now?".
    void setProgress(const LabProgress& progress, bool isNext);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    /// It has the keyboard now.
    void focused();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Places {
        QRect number, title, about, state;
    };
    Places places(int width) const;
    QString about() const; ///< the second line
    QString state() const; ///< on the right
    void tell();
    void paintNumber(QPainter& painter, const QRectF& ring) const;

    LabInfo m_lab;
    QString m_help; ///< what can be done afterwards, and what it builds on
    LabProgress m_progress;
    bool m_isNext = false;
    QTimer* m_tip; ///< shows by keyboard what the mouse finds by hovering
};

} // namespace halab::app
