#include "gui/operate/cluster/design_palette.h"

#include "cluster/nodes/kinds.h"
#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/kind_label.h"
#include "gui/operate/cluster/node_tile.h"

#include <QMenu>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

lab::DesignEdit makeNodeAddition(lab::NodeKind kind, const std::string& machine = {})
{
    return {.verb = lab::DesignEdit::addNode, .name = std::string(lab::kindOf(kind).keyword), .to = machine};
}

} // namespace

DesignPalette::DesignPalette(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("designPalette"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(3, 6, 4, 6);
    column->setSpacing(2);
    const auto nodeIcon = [](lab::NodeKind kind) { return std::bind_front(nodeKindPixmap, kind); };
    const auto symbol = [](Symbol shape, QColor Palette::*color) {
        return [=](int side) { return symbolPixmap(shape, Theme::instance().colors().*color, side); };
    };
    using enum lab::PartKind;
    addPartTile(Targets, "add:targets", tr("Targets"), tr("Add a job with the addresses to scrape"),
        nodeIcon(lab::NodeKind::Target));
    addPartTile(Probe, "add:probe", tr("Probe"), tr("Check whether URLs answer, through blackbox_exporter"),
        symbol(Symbol::Search, &Palette::ok));
    addPartTile(Rule, "add:rule", tr("Rule"), tr("Add an alerting rule"), symbol(Symbol::Warning, &Palette::alert));
    addPartTile(Receiver, "add:receiver", tr("Receiver"), tr("Add Slack, PagerDuty, e-mail, a webhook or a heartbeat"),
        nodeIcon(lab::NodeKind::Receiver));
    addPartTile(Inhibition, "add:inhibition", tr("Inhibition"), tr("Let one alert mute others"),
        symbol(Symbol::Minus, &Palette::pending));
    addNodeTile(lab::NodeKind::Prometheus);
    addNodeTile(lab::NodeKind::Alertmanager);
    addPartTile(Machine, "add:machine", tr("Machine"), tr("Add a machine"), symbol(Symbol::Table, &Palette::muted));
    auto* more = new QToolButton(this);
    more->setObjectName(QStringLiteral("design"));
    more->setToolTip(tr("Add a load balancer, a store or a zone"));
    addTile(more, tr("More"), symbol(Symbol::More, &Palette::muted));
    column->addStretch(1);
    auto* menu = new QMenu(more);
    attachPopupMenu(*more, menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillMoreMenu(*menu); });
    const auto applyTheme = [this] {
        for (const auto& [tile, icon] : m_tiles) {
            tile->setIcon(icon(2 * Theme::letter()));
            tile->setFont(Theme::font(0.88));
        }
        fitTiles();
    };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void DesignPalette::addTile(QToolButton* tile, const QString& text, IconRenderer icon)
{
    tile->setText(sanitizeLabel(text));
    tile->setProperty("kind", "bare");
    tile->setFocusPolicy(Qt::StrongFocus);
    tile->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    layout()->addWidget(tile);
    m_tiles.emplace_back(tile, std::move(icon));
}

void DesignPalette::addNodeTile(lab::NodeKind kind)
{
    auto* tile = new NodeTile(kind, this);
    connect(tile, &NodeTile::addRequested, this, [this](lab::NodeKind added, const std::string& machine) {
        Q_EMIT editRequested(makeNodeAddition(added, machine));
    });
    addTile(tile, nodeKindLabel(kind), std::bind_front(nodeKindPixmap, kind));
}

void DesignPalette::addPartTile(
    lab::PartKind kind, const char* name, const QString& text, const QString& toolTip, IconRenderer icon)
{
    auto* tile = new QToolButton(this);
    tile->setObjectName(QString::fromLatin1(name));
    tile->setAccessibleName(toolTip);
    tile->setToolTip(sanitizeLine(toolTip));
    connect(tile, &QToolButton::clicked, this, [this, kind] { Q_EMIT newPartRequested(kind); });
    addTile(tile, text, std::move(icon));
}

void DesignPalette::resizeEvent(QResizeEvent* /*event*/) { fitTiles(); }

void DesignPalette::fitTiles()
{
    constexpr int windowWidthMinEm = 70, tileHeightMinEm = 4;
    const int em = Theme::letter(), room = (height() - em) / int(m_tiles.size()) - layout()->spacing();
    const bool hasTexts = window()->width() >= windowWidthMinEm * em && room >= tileHeightMinEm * em - em / 2;
    for (const auto& [tile, icon] : m_tiles) {
        tile->setToolButtonStyle(hasTexts ? Qt::ToolButtonTextUnderIcon : Qt::ToolButtonIconOnly);
        tile->setIconSize(QSize(em, em) * 1.6);
        tile->setMinimumWidth(Theme::target(2 * em));
        tile->setFixedHeight(std::clamp(room, 2 * em, tileHeightMinEm * em + em / 2));
    }
}

void DesignPalette::fillMoreMenu(QMenu& menu)
{
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    menu.clear();
    using enum lab::NodeKind;
    for (const auto& [kind, text] : {std::pair{Balancer, tr("Add a load balancer")},
             {Store, tr("Add a store for samples")}, {Target, tr("Add a target that runs only in the lab")},
             {Receiver, tr("Add a receiver that runs only in the lab")}}) {
        auto* action = menu.addAction(
            sanitizeLabel(text), this, [this, kind = kind] { Q_EMIT editRequested(makeNodeAddition(kind)); });
        action->setObjectName(QStringLiteral("add:") + QString::fromUtf8(lab::kindOf(kind).keyword));
    }
    if (m_snapshot)
        fillDesignMenu(menu, *m_snapshot, [this](const lab::DesignEdit& edit) { Q_EMIT editRequested(edit); });
}

void DesignPalette::focusFirstTile() { m_tiles.front().first->setFocus(Qt::ShortcutFocusReason); }

} // namespace halab::app
