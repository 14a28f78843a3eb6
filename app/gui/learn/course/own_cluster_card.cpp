#include "gui/learn/course/own_cluster_card.h"

#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/keys.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

OwnClusterCard::OwnClusterCard(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("ownCluster"));
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(22, 14, 22, 14);
    column->setSpacing(4);
    m_title = new QLabel(tr("Your own cluster"), this);
    auto* about = new WrapLabel(this);
    about->setText(
        tr("Build a new cluster, or start one from your own configuration files. Nothing leaves this machine."));
    about->setProperty("role", "muted");
    m_build = new QPushButton(tr("Build cluster…"), this);
    m_build->setObjectName(QStringLiteral("buildCluster"));
    m_build->setToolTip(keysHere(tr("Ctrl+N")));
    m_open = new QPushButton(tr("Open files…"), this);
    m_open->setObjectName(QStringLiteral("openFiles"));
    m_open->setToolTip(tr("Ctrl+O"));
    auto* running = new QPushButton(tr("Open a running cluster…"), this);
    running->setObjectName(QStringLiteral("openRunning"));
    running->setToolTip(tr("Watch servers that are running. HA Lab only reads from them."));
    running->setVisible(can(Ability::Sockets));
    auto* buttons = new QWidget(this);
    auto* flow = new FlowLayout(buttons, 8, 4);
    for (auto* button : {m_build, m_open, running})
        flow->addWidget(button);
    column->addStretch(1);
    column->addWidget(m_title);
    column->addWidget(about);
    column->addSpacing(8);
    column->addWidget(buttons);
    column->addStretch(1);
    connect(m_build, &QPushButton::clicked, this, &OwnClusterCard::buildWanted);
    connect(m_open, &QPushButton::clicked, this, &OwnClusterCard::openWanted);
    connect(running, &QPushButton::clicked, this, &OwnClusterCard::runningWanted);
    connect(&Theme::instance(), &Theme::changed, this, &OwnClusterCard::dress);
    dress();
}

void OwnClusterCard::dress()
{
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(1.1, QFont::DemiBold));
    m_build->setIcon(symbolIcon(Symbol::Plus, colors.text));
    m_open->setIcon(symbolIcon(Symbol::Folder, colors.text));
}

} // namespace halab::app
