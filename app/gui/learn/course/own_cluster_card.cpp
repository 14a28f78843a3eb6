#include "gui/learn/course/own_cluster_card.h"

#include "gui/kit/platform/capabilities.h"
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
    auto* description = new WrapLabel(this);
    description->setText(
        tr("Build a new cluster, or start one from your own configuration files. Nothing leaves this machine."));
    description->setProperty("role", "muted");
    m_buildButton = new QPushButton(tr("Build cluster…"), this);
    m_buildButton->setObjectName(QStringLiteral("buildCluster"));
    m_buildButton->setToolTip(platformKeys(tr("Ctrl+N")));
    m_openButton = new QPushButton(tr("Open files…"), this);
    m_openButton->setObjectName(QStringLiteral("openFiles"));
    m_openButton->setToolTip(tr("Ctrl+O"));
    auto* watchButton = new QPushButton(tr("Open a running cluster…"), this);
    watchButton->setObjectName(QStringLiteral("openRunning"));
    watchButton->setToolTip(tr("Watch servers that are running. HA Lab only reads from them."));
    watchButton->setVisible(hasCapability(Capability::Sockets));
    auto* buttons = new QWidget(this);
    auto* flow = new FlowLayout(buttons, 8, 4);
    for (auto* button : {m_buildButton, m_openButton, watchButton})
        flow->addWidget(button);
    column->addStretch(1);
    column->addWidget(m_title);
    column->addWidget(description);
    column->addSpacing(8);
    column->addWidget(buttons);
    column->addStretch(1);
    connect(m_buildButton, &QPushButton::clicked, this, &OwnClusterCard::buildRequested);
    connect(m_openButton, &QPushButton::clicked, this, &OwnClusterCard::openRequested);
    connect(watchButton, &QPushButton::clicked, this, &OwnClusterCard::watchRequested);
    connect(&Theme::instance(), &Theme::changed, this, &OwnClusterCard::applyTheme);
    applyTheme();
}

void OwnClusterCard::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(1.1, QFont::DemiBold));
    m_buildButton->setIcon(symbolIcon(Symbol::Plus, colors.text));
    m_openButton->setIcon(symbolIcon(Symbol::Folder, colors.text));
}

} // namespace halab::app
