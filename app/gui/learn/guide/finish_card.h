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

/// The end of an exercise: its last words, where points went, what was predicted, and what comes next. The guide
/// decides when it is seen.
class FinishCard : public QFrame {
    Q_OBJECT

public:
    explicit FinishCard(QWidget* parent = nullptr);
    void show(const lab::GuideView& guide);
    /// The terms of the glossary that the steps have explained already.
    void setExplained(const QSet<int>& terms) { m_explained = terms; }
    /// The exercise that comes next; without one there is no button.
    void setNext(const QString& title);
    QWidget* firstControl() const;

Q_SIGNALS:
    void homeWanted();
    void resetWanted();
    void nextWanted();
    void reportWanted();
    void recordingWanted();
    void exportWanted();
    void forkWanted(int index); ///< of GuideView::forks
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
    QSet<int> m_explained; ///< terms, by the steps
    WrapLabel* m_losses = nullptr;
    WrapLabel* m_nextTitle = nullptr;
    QPushButton* m_next = nullptr;
    QPushButton* m_home = nullptr;
    QPushButton* m_export = nullptr; ///< of a cluster that has been through a trial
    QElapsedTimer m_seenSince;
    QPoint m_pointer; ///< where it was then
    QWidget* m_predictions = nullptr; ///< the student's own, beside what came
    QString m_predicted; ///< what stands there, as one text
    QWidget* m_forks = nullptr; ///< “What if”
    std::vector<std::string> m_forkTitles; ///< that stand there
};

} // namespace halab::app
