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

/// The result card of a finished exercise: closing text, lost points, predictions and what to do next. GuidePanel
/// controls its visibility.
class FinishCard : public QFrame {
    Q_OBJECT

public:
    explicit FinishCard(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);
    /// Sets the glossary terms that the steps already link, so that they aren't linked again.
    void setExplained(const QSet<int>& terms) { m_explained = terms; }
    /// Sets the title of the next exercise. An empty title hides the "Next exercise" button.
    void setNext(const QString& title);
    /// Returns the button that should get the keyboard focus.
    QWidget* firstControl() const;

Q_SIGNALS:
    void homeWanted();
    void resetWanted();
    void nextWanted();
    void reportWanted();
    void recordingWanted();
    void exportWanted();
    void forkWanted(int index); ///< a "what if" variant was chosen; `index` is into GuideView::forks
    void eventWanted(quint64 event);

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showLosses(const lab::GuideView& guide);
    void showPredictions(const lab::GuideView& guide);
    void showForks(const std::vector<lab::ForkView>& forks);

    WrapLabel* m_title = nullptr;
    TermLabel* m_text = nullptr;
    QSet<int> m_explained;
    WrapLabel* m_losses = nullptr;
    WrapLabel* m_nextTitle = nullptr;
    QPushButton* m_next = nullptr;
    QPushButton* m_home = nullptr;
    QPushButton* m_export = nullptr; ///< only shown if the cluster was tested with failure rounds
    QElapsedTimer m_seenSince;
    QPoint m_pointer;
    QWidget* m_predictions = nullptr; ///< the student's predictions next to the outcomes
    QString m_predicted; ///< identifies the displayed predictions, to avoid rebuilding them
    QWidget* m_forks = nullptr; ///< the "What if" buttons
    std::vector<std::string> m_forkTitles; ///< of the displayed buttons, to avoid rebuilding them
};

} // namespace halab::app
