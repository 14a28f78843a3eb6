#include "gui/learn/guide/trial_list.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/check_row.h"

#include <QGridLayout>
#include <QToolButton>

namespace halab::app {

TrialList::TrialList(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("trials"));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(20, 0, 0, 0);
    grid->setSpacing(2);
    grid->setColumnStretch(0, 1);
    hide();
}

void TrialList::showTrials(const lab::StepView& step)
{
    if (step.trials == m_trials && m_canWatch == bool(step.trialRuns))
        return;
    m_trials = step.trials;
    m_canWatch = bool(step.trialRuns);
    hide(); // children added to a visible widget would only appear later
    qDeleteAll(findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
    auto* grid = static_cast<QGridLayout*>(layout());
    auto* heading = makePlainLabel(tr("Tried on a copy of your cluster:"), "muted", this);
    grid->addWidget(heading, 0, 0, 1, 2);
    for (int i = 0; i < int(m_trials.size()); ++i) {
        const auto& trial = m_trials[std::size_t(i)];
        lab::CheckView check;
        check.title = trial.title;
        check.text = trial.finding;
        check.verdict = trial.finding.empty() ? lab::ExerciseVerdict::Pass : lab::ExerciseVerdict::Fail;
        auto* row = new CheckRow(this);
        row->show(check);
        grid->addWidget(row, i + 1, 0);
        if (!m_canWatch)
            continue;
        auto* button = new QToolButton(this);
        button->setObjectName(QStringLiteral("watchTrial:%1").arg(i));
        button->setProperty("kind", "link");
        button->setFocusPolicy(Qt::StrongFocus);
        button->setText(tr("Watch"));
        button->setAccessibleName(tr("Watch: %1").arg(sanitizeLine(trial.title)));
        connect(button, &QToolButton::clicked, this, [this, i] { Q_EMIT watchRequested(i); });
        grid->addWidget(button, i + 1, 1, Qt::AlignTop);
    }
    setVisible(!m_trials.empty());
}

} // namespace halab::app
