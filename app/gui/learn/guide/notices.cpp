#include "gui/learn/guide/notices.h"

#include "base/words.h"
#include "cluster/nodes/faults.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/spinner.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

Notices::Notices(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(makeWaiting());
    m_problem = new QFrame(this);
    m_problem->setObjectName(QStringLiteral("obstacles"));
    m_problem->setProperty("card", "alert");
    auto* problem = new QVBoxLayout(m_problem);
    problem->setContentsMargins(14, 10, 14, 10);
    problem->setSpacing(6);
    m_problemText = new WrapLabel(m_problem);
    m_problemText->setTextFormat(Qt::PlainText);
    problem->addWidget(m_problemText);
    m_cures = new QVBoxLayout;
    m_cures->setSpacing(6);
    problem->addLayout(m_cures);
    column->addWidget(m_problem);
    showNothing();
}

QFrame* Notices::makeWaiting()
{
    m_waiting = new QFrame(this);
    m_waiting->setProperty("card", "soft");
    auto* row = new QHBoxLayout(m_waiting);
    row->setContentsMargins(14, 12, 14, 12);
    row->setSpacing(12);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(2);
    m_waitingTitle = new QLabel(m_waiting);
    m_waitingTitle->setFont(Theme::font(1.0, QFont::DemiBold));
    m_waitingText = new WrapLabel(m_waiting);
    m_waitingText->setProperty("role", "muted");
    texts->addWidget(m_waitingTitle);
    texts->addWidget(m_waitingText);
    row->addWidget(new Spinner(m_waiting), 0, Qt::AlignTop);
    row->addLayout(texts, 1);
    return m_waiting;
}

void Notices::showStarting()
{
    m_waitingTitle->setText(tr("Getting ready"));
    m_waitingText->setText(tr("The cluster is starting."));
    m_waiting->show();
    m_problem->hide();
    setVisible(true);
}

void Notices::showNothing()
{
    m_waiting->hide();
    m_problem->hide();
    hide();
}

void Notices::showProblem(const QString& text)
{
    showNothing();
    m_problemText->setText(text);
    m_problem->show();
    setVisible(true);
}

void Notices::show(const lab::GuideView& guide)
{
    const auto waiting = shownText(guide.waitingFor);
    const bool isResuming = guide.isCatchingUp();
    m_waitingTitle->setText(isResuming ? tr("Restoring your progress") : tr("Getting ready"));
    m_waitingText->setText(guide.stepsToResume > 0 && guide.ready
            ? tr("The lab is replaying the steps that you have finished. Steps left: %1").arg(guide.stepsToResume)
            : waiting.isEmpty() ? tr("The cluster is starting.")
                                : tr("Waiting until: %1").arg(waiting));
    m_waiting->setVisible((!guide.ready || isResuming) && !guide.finished);
    const auto before = m_problemText->text();
    showObstacles(guide);
    QWidget::setVisible(!m_waiting->isHidden() || !m_problem->isHidden());
    if (!before.contains(m_problemText->text()))
        Q_EMIT obstacleAppeared();
}

QString Notices::cureText(const lab::Obstacle& obstacle)
{
    if (obstacle.cure == "heal")
        return tr("Restore the link");
    const auto node = QString::fromStdString(obstacle.node);
    if (const auto* fault = lab::faultNamed(obstacle.cure); fault && !fault->isPlain())
        return tr("%1: %2", "a machine, and what is done to it")
            .arg(fault->isOfPlace() ? shownLine(obstacle.place) : node, shownText(Words::tr(fault->label.data())));
    if (obstacle.cure == "restart")
        return tr("Restart %1").arg(node);
    return (obstacle.cure == "resume" ? tr("Resume %1") : tr("Start %1")).arg(node);
}

void Notices::showObstacles(const lab::GuideView& guide)
{
    QStringList texts, cures;
    for (const auto& warning : guide.warnings)
        texts << shownText(warning);
    for (const auto& one : guide.obstacles) {
        texts << shownText(one.text);
        cures << QString::fromStdString(one.cure + ' ' + one.node + ' ' + one.other + ' ' + one.place);
    }
    m_problemText->setText(texts.join(u'\n'));
    m_problem->setVisible(!texts.isEmpty());
    if (cures.join(u'\n') == m_shownCures)
        return;
    m_shownCures = cures.join(u'\n');
    for (auto* button : m_problem->findChildren<QPushButton*>())
        button->deleteLater();
    QStringList places; // several nodes may wait for one machine
    for (const auto& one : guide.obstacles) {
        if (one.cure.empty() || places.contains(cureText(one)))
            continue;
        if (!one.place.empty())
            places << cureText(one);
        const auto node = QString::fromStdString(one.node);
        auto* button = new QPushButton(shownName(cureText(one)), m_problem);
        button->setObjectName(one.other.empty() ? QStringLiteral("cure:") + node : QStringLiteral("cureLink"));
        button->setAccessibleDescription(shownText(one.text));
        connect(button, &QPushButton::clicked, this, [this, one] {
            Q_EMIT cureWanted({.fault = one.cure, .node = one.node, .other = one.other, .place = one.place});
        });
        m_cures->addWidget(button, 0, Qt::AlignLeft);
    }
}

LastWindow::LastWindow(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("lastWindow"));
    setProperty("card", "soft");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 12, 14, 12);
    column->setSpacing(6);
    m_text = new WrapLabel(this);
    m_text->setTextFormat(Qt::PlainText);
    m_bar = new ScoreBar(this);
    column->addWidget(m_text);
    column->addWidget(m_bar);
    hide();
}

void LastWindow::show(const lab::GuideView& guide)
{
    const lab::CheckView* longest = nullptr;
    const bool isOver = guide.ready && !guide.finished && guide.currentStep < 0;
    for (const auto& step : guide.steps)
        for (const auto& check : step.checks)
            if (isOver && check.left > Duration::zero() && (!longest || check.left > longest->left))
                longest = &check;
    setVisible(longest);
    if (!longest)
        return;
    const double left = seconds(longest->left), whole = std::max(left, seconds(longest->windowTo));
    m_text->setText(tr("All steps are done. The last check ends in %2 s: “%1”")
                        .arg(shownLine(longest->title))
                        .arg(left, 0, 'f', 0));
    m_bar->set(1 - left / whole, QStringLiteral("pending"), 0, 1);
}

} // namespace halab::app
