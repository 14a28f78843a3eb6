#include "gui/operate/cluster/design_palette.h"

#include "cluster/nodes/kinds.h"
#include "common/plain_text.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/node_tile.h"

#include <QMenu>

namespace halab::app {

namespace {

lab::DesignEdit makeNodeAddition(lab::NodeKind kind, const std::string& machine = {})
{
    return {.verb = lab::DesignEdit::addNode, .name = std::string(lab::kindOf(kind).keyword), .to = machine};
}

} // namespace

DesignPalette::DesignPalette(QWidget* parent)
    : QFrame(parent)
    , m_tiles(FlowLayout::createWithMargins(this, 6, {12, 8, 12, 2}))
{
    setObjectName(QStringLiteral("canvasBar"));
    using enum lab::PartKind;
    addPartTile(Machine, "add:machine", tr("Machine"), tr("Add a machine"));
    addNodeTile(lab::NodeKind::Prometheus);
    addNodeTile(lab::NodeKind::Alertmanager);
    addPartTile(Targets, "add:targets", tr("Targets"), tr("Add a job with the addresses to scrape"));
    addPartTile(Rule, "add:rule", tr("Rule"), tr("Add an alerting rule"));
    addPartTile(Receiver, "add:receiver", tr("Receiver"), tr("Add Slack, PagerDuty, e-mail, a webhook or a heartbeat"));
    addNodeTile(lab::NodeKind::Balancer);
    auto* more = addButton("design", tr("More…"));
    auto* menu = new QMenu(more);
    attachPopupMenu(*more, menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillMoreMenu(*menu); });
}

QToolButton* DesignPalette::addButton(const char* name, const QString& text)
{
    auto* button = new QToolButton(this);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(sanitizeLabel(text));
    button->setFocusPolicy(Qt::StrongFocus);
    m_tiles->addWidget(button);
    return button;
}

void DesignPalette::addNodeTile(lab::NodeKind kind)
{
    auto* tile = new NodeTile(kind, this);
    connect(tile, &NodeTile::addRequested, this, [this](lab::NodeKind added, const std::string& machine) {
        Q_EMIT editRequested(makeNodeAddition(added, machine));
    });
    m_tiles->addWidget(tile);
}

void DesignPalette::addPartTile(lab::PartKind kind, const char* name, const QString& text, const QString& toolTip)
{
    auto* tile = addButton(name, QStringLiteral("+ ") + text);
    tile->setAccessibleName(toolTip);
    tile->setToolTip(sanitizeLine(toolTip));
    connect(tile, &QToolButton::clicked, this, [this, kind] { Q_EMIT newPartRequested(kind); });
}

void DesignPalette::fillMoreMenu(QMenu& menu)
{
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.clear();
    using enum lab::NodeKind;
    for (const auto& [kind, text] :
        {std::pair{Store, tr("Add a store for samples")}, {Target, tr("Add a target that runs only in the lab")},
            {Receiver, tr("Add a receiver that runs only in the lab")}}) {
        auto* action = menu.addAction(
            sanitizeLabel(text), this, [this, kind = kind] { Q_EMIT editRequested(makeNodeAddition(kind)); });
        action->setObjectName(QStringLiteral("add:") + QString::fromUtf8(lab::kindOf(kind).keyword));
    }
    if (m_snapshot)
        fillDesignMenu(menu, *m_snapshot, [this](const lab::DesignEdit& edit) { Q_EMIT editRequested(edit); });
}

void DesignPalette::focusFirstTile() { m_tiles->itemAt(0)->widget()->setFocus(Qt::ShortcutFocusReason); }

} // namespace halab::app
