#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

namespace halab::app {

/// Lists the trials of a step's drill, each with its result and a button that replays it.
class TrialList : public QWidget {
    Q_OBJECT

public:
    explicit TrialList(QWidget* parent);

    void showTrials(const lab::StepView& step);

Q_SIGNALS:
    void watchRequested(int trial);

private:
    std::vector<lab::TrialView> m_trials;
    bool m_canWatch = false;
};

} // namespace halab::app
