#include "gui/learn/course/first_steps.h"

#include "gui/kit/platform/abilities.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/measures.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

#include <array>
#include <utility>

namespace halab::app {

FirstSteps::FirstSteps(QWidget* parent)
    : QFrame(parent)
    , m_steps(new QHBoxLayout)
    , m_badge(new QLabel(can(Ability::Sockets) ? tr("LOOPBACK") : tr("SIMULATED"), this))
{
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(22, 16, 22, 16);
    column->setSpacing(14);
    m_steps->setSpacing(28);
    const std::array<std::pair<QString, QString>, 3> texts{{
        {tr("Open an exercise"),
            tr("A small cluster starts inside this window, with the configuration files of the workshop.")},
        {tr("Follow the guide"),
            tr("Create a silence or stop a server. The picture shows every packet, and the guide checks each step for "
               "you.")},
        {tr("See the reasons"), tr("Each Alertmanager explains its decisions, including the decision not to notify.")},
    }};
    for (const auto& [heading, text] : texts) {
        auto* step = new QVBoxLayout;
        step->setSpacing(3);
        auto* name = new WrapLabel(this);
        m_headings << name;
        name->setText(QStringLiteral("%1   %2").arg(m_headings.size()).arg(heading));
        auto* about = new WrapLabel(this);
        about->setText(text);
        about->setProperty("role", "muted");
        step->addWidget(name);
        step->addWidget(about);
        step->addStretch(1);
        m_steps->addLayout(step, 1);
    }
    column->addLayout(m_steps);
    auto* foot = new QHBoxLayout;
    foot->setSpacing(12);
    auto* meaning = new WrapLabel(this);
    meaning->setText(can(Ability::Sockets)
            ? tr("means: the nodes use the real protocols and real sockets, but only on this machine "
                 "(127.0.0.0/8). You can pause time or speed it up.")
            : tr("means: the nodes use the real protocols on a simulated network. You can pause time or speed it up."));
    meaning->setProperty("role", "muted");
    foot->addWidget(m_badge, 0, Qt::AlignTop);
    foot->addWidget(meaning, 1);
    column->addLayout(foot);
    connect(&Theme::instance(), &Theme::changed, this, &FirstSteps::dress);
    dress();
}

void FirstSteps::dress()
{
    const auto& theme = Theme::instance();
    const auto ground = theme.soft(theme.colors().ok);
    m_badge->setStyleSheet(
        QStringLiteral("color:%1; background:%2; border-radius:5px; padding:3px 9px; font-weight:600;")
            .arg(theme.readable(theme.colors().ok, ground).name(), ground.name()));
    for (auto* heading : m_headings)
        heading->setFont(Theme::font(1.0, QFont::DemiBold));
}

void FirstSteps::resizeEvent(QResizeEvent* event)
{
    constexpr int sideBySide = 620;
    QFrame::resizeEvent(event);
    const bool isWide = width() >= atTextSize(sideBySide);
    m_steps->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_steps->setSpacing(isWide ? 28 : 10);
}

} // namespace halab::app
