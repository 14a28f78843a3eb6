#pragma once

#include "drill/report.h"
#include "exercise/guide_view.h"

#include <QFrame>
#include <QList>

#include <memory>

class QLabel;
class QVBoxLayout;

namespace halab::app {

class ScoreBar;
class StepRecord;
class WrapLabel;

/// The steps of a recorded run as they were at a moment: points, what was answered, and what the checks said. The time
/// beside a step leads to where it began.
class RunSummary : public QFrame {
    Q_OBJECT

public:
    explicit RunSummary(QWidget* parent = nullptr);

    /// `begins`: when each step became the current one; zeroTime = never. Null: a cluster, which has no steps.
    void begin(const std::shared_ptr<const lab::GuideView>& guide, Time start, const std::vector<Time>& begins,
        const QString& about);
    void show(const std::shared_ptr<const lab::GuideView>& guide);
    /// Of a cluster: the story of the drill's finding that this run shows.
    void addStory(const lab::drill::Finding& finding, Time start, const QString& heading);

Q_SIGNALS:
    void momentWanted(halab::Time at);
    void eventWanted(quint64 event);

private:
    struct Step {
        QLabel* points;
        StepRecord* record;
    };

    WrapLabel* m_title;
    WrapLabel* m_about;
    WrapLabel* m_score;
    ScoreBar* m_bar;
    QWidget* m_list;
    QVBoxLayout* m_column;
    QList<Step> m_steps;
};

} // namespace halab::app
