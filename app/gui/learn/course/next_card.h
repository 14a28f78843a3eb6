#pragma once

#include "gui/learn/course/what_next.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace halab::app {

class ClusterPicture;
class WrapLabel;

/// The card at the top of the start page that recommends an exercise, with a button to start it.
class NextCard : public QFrame {
    Q_OBJECT

public:
    explicit NextCard(QWidget* parent = nullptr);

    /// `level` is the selected level filter, or empty.
    void present(WhatNext::Why why, const LabInfo& lab, const LabProgress& progress, const QString& level);
    QPushButton* button() const { return m_button; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void openWanted();
    void continueWanted(); ///< at the step where the student stopped

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void dress();
    void arrange();

    ClusterPicture* m_picture;
    QBoxLayout* m_row;
    WrapLabel* m_lead;
    WrapLabel* m_title;
    WrapLabel* m_about;
    QLabel* m_level;
    QLabel* m_facts;
    QPushButton* m_button;
    bool m_goesOn = false; ///< the button resumes instead of starting over
};

} // namespace halab::app
