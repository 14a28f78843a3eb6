#pragma once

#include "exercise/guide_view.h"

#include <QElapsedTimer>
#include <QFrame>
#include <QSet>

class QPushButton;
class QVBoxLayout;

namespace halab::app {

class TermLabel;
class WrapLabel;

/// The result card of a finished exercise: its lessons, the score, what to do next and the predictions. GuidePanel
/// controls its visibility.
class FinishCard : public QFrame {
    Q_OBJECT

public:
    explicit FinishCard(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);
    /// Sets the glossary terms that already have a link in the exercise's steps. This card does not link those terms
    /// again.
    void setExplainedTerms(const QSet<int>& terms) { m_explainedTerms = terms; }
    /// Sets the title of the next exercise. An empty title hides the "Next exercise" button.
    void setNextExercise(const QString& title);
    void setTrackEnding(const QString& text) { m_trackEnding = text; }
    /// Returns the button that should get the keyboard focus.
    QWidget* firstControl() const;

Q_SIGNALS:
    void homeRequested();
    void resetRequested();
    void nextExerciseRequested();
    void reportRequested();
    void saveRecordingRequested();
    void exportRequested();
    void partRequested(halab::lab::LabPart part);
    void cardsRequested();
    void forkRequested(int index); ///< a "what if" variant was chosen; `index` is into GuideView::forks
    void showEventRequested(quint64 event);

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showLostPoints(const lab::GuideView& guide);
    void showPredictions(const lab::GuideView& guide);
    void showForks(const std::vector<lab::ForkView>& forks);
    void showDebrief(const lab::GuideView& guide);
    void updateMainButton();

    WrapLabel* m_heading = nullptr;
    TermLabel* m_text = nullptr;
    WrapLabel* m_score = nullptr;
    QSet<int> m_explainedTerms;
    WrapLabel* m_lostPointsLabel = nullptr;
    WrapLabel* m_nextTitle = nullptr;
    QPushButton* m_nextButton = nullptr;
    QPushButton* m_homeButton = nullptr;
    QPushButton *m_goalButton = nullptr, *m_deeperButton = nullptr, *m_cardsButton = nullptr;
    QPushButton* m_exportButton = nullptr;
    QElapsedTimer m_sinceShown;
    QPoint m_cursorPosWhenShown;
    QWidget* m_predictionsSection = nullptr; ///< the student's predictions next to the outcomes
    QString m_predictionsKey; ///< identifies the displayed predictions, to avoid rebuilding them
    QWidget* m_forksSection = nullptr; ///< the "What if" buttons
    /// The titles of the displayed "What if" buttons, stored to avoid rebuilding unchanged buttons.
    std::vector<std::string> m_forkTitles;
    QString m_trackEnding;
    QWidget* m_debrief = nullptr; ///< nullptr unless the lab is an incident.
    std::string m_debriefKey; ///< identifies the displayed debrief, to avoid rebuilding it
};

} // namespace halab::app
