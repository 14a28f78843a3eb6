#pragma once

#include "gui/learn/course/recommendation.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace halab::app {

class ClusterThumbnail;
class WrapLabel;

/// The card at the top of the start page that recommends an exercise, with a button to start it.
class NextExerciseCard : public QFrame {
    Q_OBJECT

public:
    explicit NextExerciseCard(QWidget* parent = nullptr);

    /// Shows `lab` as the recommended exercise, with the reason and the student's progress. `level` is the difficulty
    /// selected as a filter, or empty for all levels.
    void setRecommendation(
        LabRecommendation::Reason reason, const LabInfo& lab, const LabProgress& progress, const QString& level);
    QPushButton* button() const { return m_button; }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void openRequested();
    void resumeRequested(); ///< Asks to resume the exercise at the step where the student stopped.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();
    void updateLayout();

    ClusterThumbnail* m_thumbnail;
    QBoxLayout* m_contentLayout;
    WrapLabel* m_reasonLabel;
    WrapLabel* m_title;
    WrapLabel* m_description;
    QLabel* m_levelBadge;
    QLabel* m_durationAndPointsLabel;
    QPushButton* m_button;
    /// True if the card's button resumes a saved run of the exercise instead of starting over.
    bool m_resumesSavedRun = false;
};

} // namespace halab::app
