#include "gui/learn/course/getting_started_card.h"

#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/text_scaling.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

#include <array>
#include <utility>

namespace halab::app {

GettingStartedCard::GettingStartedCard(QWidget* parent)
    : QFrame(parent)
    , m_stepsLayout(new QHBoxLayout)
    , m_networkModeBadge(new QLabel(hasCapability(Capability::Sockets) ? tr("LOOPBACK") : tr("SIMULATED"), this))
{
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(22, 16, 22, 16);
    column->setSpacing(14);
    m_stepsLayout->setSpacing(28);
    const std::array<std::pair<QString, QString>, 3> texts{{
        {tr("Open an exercise"), tr("A small cluster starts inside this window, with ordinary configuration files.")},
        {tr("Follow the guide"),
            tr("Create a silence or stop a server. The picture shows every packet, and the guide checks each step for "
               "you.")},
        {tr("See the reasons"), tr("Each Alertmanager explains its decisions, including the decision not to notify.")},
    }};
    for (const auto& [heading, text] : texts) {
        auto* step = new QVBoxLayout;
        step->setSpacing(3);
        auto* headingLabel = new WrapLabel(this);
        m_headings << headingLabel;
        headingLabel->setText(QStringLiteral("%1   %2").arg(m_headings.size()).arg(heading));
        auto* description = new WrapLabel(this);
        description->setText(text);
        description->setProperty("role", "muted");
        step->addWidget(headingLabel);
        step->addWidget(description);
        step->addStretch(1);
        m_stepsLayout->addLayout(step, 1);
    }
    column->addLayout(m_stepsLayout);
    auto* footer = new QHBoxLayout;
    footer->setSpacing(12);
    auto* badgeExplanation = new WrapLabel(this);
    badgeExplanation->setText(hasCapability(Capability::Sockets)
            ? tr("means: the nodes use the real protocols and real sockets, but only on this machine "
                 "(127.0.0.0/8). You can pause time or speed it up.")
            : tr("means: the nodes use the real protocols on a simulated network. You can pause time or speed it up."));
    badgeExplanation->setProperty("role", "muted");
    footer->addWidget(m_networkModeBadge, 0, Qt::AlignTop);
    footer->addWidget(badgeExplanation, 1);
    column->addLayout(footer);
    connect(&Theme::instance(), &Theme::changed, this, &GettingStartedCard::applyTheme);
    applyTheme();
}

void GettingStartedCard::applyTheme()
{
    const auto& theme = Theme::instance();
    const auto background = theme.soft(theme.colors().ok);
    m_networkModeBadge->setStyleSheet(
        QStringLiteral("color:%1; background:%2; border-radius:5px; padding:3px 9px; font-weight:600;")
            .arg(theme.readable(theme.colors().ok, background).name(), background.name()));
    for (auto* heading : m_headings)
        heading->setFont(Theme::font(1.0, QFont::DemiBold));
}

void GettingStartedCard::resizeEvent(QResizeEvent* event)
{
    constexpr int sideBySideWidthMin = 620;
    QFrame::resizeEvent(event);
    const bool isWide = width() >= scaledToFont(sideBySideWidthMin);
    m_stepsLayout->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_stepsLayout->setSpacing(isWide ? 28 : 10);
}

} // namespace halab::app
