#include "gui/operate/editor/routing_table.h"

#include "convert/routing_texts.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int routeArrivalsColumn = 3, routeColumnCount = 4;
constexpr std::size_t namesInRouteRowMax = 12, namesInRouteToolTipMax = 200;

/// Returns "2." for the route "2.1", and an empty string for a top-level route.
std::string parentNumberOf(const exports::RouteRow& route)
{
    return route.number.substr(0, route.number.rfind('.') + 1);
}

} // namespace

RoutingTable::RoutingTable(QWidget* parent)
    : QTableWidget(0, routeColumnCount, parent)
    , m_tools(new QWidget(parent))
{
    setObjectName(QStringLiteral("routingTable"));
    setAccessibleName(tr("Routes"));
    setAccessibleDescription(tr("Ctrl+Up and Ctrl+Down move a route. Enter opens its receiver."));
    setHorizontalHeaderLabels({tr("Order"), tr("Alerts"), tr("Go to"), tr("Rules that arrive")});
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setHighlightSections(false);
    verticalHeader()->hide();
    setShowGrid(false);
    setEditTriggers(NoEditTriggers);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    makeTools();
    connect(this, &QTableWidget::currentCellChanged, this, &RoutingTable::updateTools);
    connect(this, &QTableWidget::cellDoubleClicked, this, &RoutingTable::openReceiver);
    connect(&Theme::instance(), &Theme::changed, this, &RoutingTable::refresh);
    updateTools();
}

void RoutingTable::makeTools()
{
    auto* row = new QHBoxLayout(m_tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->addStretch(1);
    m_previewLabel = new QLabel(tr("Preview: not applied yet"), m_tools);
    m_previewLabel->setProperty("role", "title");
    row->addWidget(m_previewLabel);
    const auto addButton = [&](const char* name, const QString& text, int direction) {
        auto* button = new QToolButton(m_tools);
        button->setObjectName(QString::fromLatin1(name));
        button->setText(sanitizeLabel(text));
        button->setFocusPolicy(Qt::TabFocus);
        button->setToolTip(tr("Ctrl+Up and Ctrl+Down move a route. Enter opens its receiver."));
        connect(button, &QToolButton::clicked, this,
            [this, direction] { requestMove(currentRow(), findNeighbour(direction)); });
        row->addWidget(button);
        return button;
    };
    m_up = addButton("routeUp", tr("Move up"), -1);
    m_down = addButton("routeDown", tr("Move down"), 1);
}

void RoutingTable::setRouting(RoutingPtr routing)
{
    m_routing = std::move(routing);
    m_isOutdated = false;
    refresh();
}

void RoutingTable::setPreview(const RoutingPreview& preview)
{
    if (std::exchange(m_preview, preview).after != preview.after)
        refresh();
}

void RoutingTable::refresh()
{
    const auto& colors = Theme::instance().colors();
    const exports::RouteRow selected = routeAt(currentRow()) ? *routeAt(currentRow()) : exports::RouteRow();
    m_routes.clear();
    clearSpans();
    setRowCount(0);
    const RoutingPtr routing = m_preview.after ? m_preview.after : m_routing;
    if (!routing)
        return updateTools();
    std::map<std::string, convert::AlertSelection> lost;
    for (const convert::RoutingLoss& loss : m_preview.losses)
        for (const auto& [rule, alerts] : loss.alerts)
            lost[loss.receiver][rule].insert(alerts.begin(), alerts.end());
    const auto arrivals = convert::listArrivals(*routing);
    const auto& routes = routing->rows;
    for (std::size_t i = 0; i < routes.size(); ++i) {
        const exports::RouteRow& route = routes[i];
        if (routes.front().server != routes.back().server && (i == 0 || routes[i - 1].server != route.server))
            addNote(0, tr("In the file of %1:").arg(sanitizeLine(route.server)), colors.muted);
        addRoute(*routing, route, arrivals[i]);
        if (route.server == selected.server && route.receiver == selected.receiver &&
            route.matchers == selected.matchers)
            setCurrentCell(rowCount() - 1, 0);
        if (const auto entry = lost.extract(route.receiver))
            addNote(routeArrivalsColumn,
                tr("no longer: %1")
                    .arg(sanitizeLine(convert::describeAlerts(*m_preview.before, entry.mapped(), namesInRouteRowMax))),
                colors.alert);
    }
    if (routes.empty())
        addNote(0, tr("The routes appear here when an Alertmanager has a valid file. Add a receiver to begin."),
            colors.muted);
    for (const std::string& caveat : convert::listRoutingCaveats(*routing))
        addNote(0, sanitizeLine(caveat), colors.pending);
    fitToWidth();
    updateTools();
}

void RoutingTable::addRoute(
    const exports::AlertRouting& routing, const exports::RouteRow& route, const convert::AlertSelection& arrivals)
{
    const auto& theme = Theme::instance();
    const int row = rowCount();
    m_routes.emplace_back(route);
    insertRow(row);
    const QString receiver = route.notifies ? sanitizeLine(route.receiver) : tr("nobody"),
                  obstacle = sanitizeLine(convert::describeRouteObstacle(route)),
                  alerts = arrivals.empty()
        ? QStringLiteral("–")
        : sanitizeLine(convert::describeAlerts(routing, arrivals, namesInRouteRowMax));
    const QStringList texts{route.number.empty() ? QString() : QStringLiteral("↕ ") + sanitizeLine(route.number),
        sanitizeLine(convert::describeRouteCondition(route)),
        route.continues ? tr("%1, and further down").arg(receiver) : receiver, obstacle.isEmpty() ? alerts : obstacle};
    for (int column = 0; column < routeColumnCount; ++column)
        setItem(row, column, new QTableWidgetItem(texts[column]));
    QTableWidgetItem* last = item(row, routeArrivalsColumn);
    if (!obstacle.isEmpty() || (!route.notifies && !arrivals.empty()))
        last->setForeground(theme.readable(theme.colors().pending, theme.colors().panel));
    if (arrivals.size() > namesInRouteRowMax)
        last->setToolTip(sanitizeLine(convert::describeAlerts(routing, arrivals, namesInRouteToolTipMax)));
}

void RoutingTable::addNote(int column, const QString& text, const QColor& color)
{
    const int row = rowCount();
    m_routes.emplace_back();
    insertRow(row);
    setItem(row, column, new QTableWidgetItem(text));
    item(row, column)->setForeground(Theme::instance().readable(color, Theme::instance().colors().panel));
    if (column < routeArrivalsColumn)
        setSpan(row, column, 1, routeColumnCount - column);
}

void RoutingTable::fitToWidth()
{
    const int padding = 2 * Theme::letter();
    for (int column = 0; column < routeArrivalsColumn; ++column) {
        int wanted = fontMetrics().horizontalAdvance(horizontalHeaderItem(column)->text());
        for (int row = 0; row < rowCount(); ++row)
            if (routeAt(row))
                wanted = std::max(wanted, fontMetrics().horizontalAdvance(item(row, column)->text()));
        setColumnWidth(column, std::min(wanted + padding, width() / (column == 0 ? 8 : 4)));
    }
    // Qt's own estimate ignores the style sheet's padding, and so cuts off the last line.
    for (int row = 0; row < rowCount(); ++row) {
        int height = 0;
        for (int column = 0; column < routeColumnCount; ++column) {
            const bool reachesEdge = column + columnSpan(row, column) == routeColumnCount;
            const int room =
                (reachesEdge ? width() - padding - columnViewportPosition(column) : columnWidth(column)) - padding + 2;
            if (item(row, column))
                height = std::max(height,
                    fontMetrics()
                        .boundingRect(QRect(0, 0, room, 0), Qt::TextWordWrap, item(row, column)->text())
                        .height());
        }
        setRowHeight(row, height + Theme::letter() / 2);
    }
}

const exports::RouteRow* RoutingTable::routeAt(int row) const
{
    if (row < 0 || row >= std::ssize(m_routes))
        return nullptr;
    const auto& route = m_routes[std::size_t(row)];
    return route ? &*route : nullptr;
}

bool RoutingTable::canMove(int row, int toRow) const
{
    const auto *from = routeAt(row), *to = routeAt(toRow);
    return !m_preview.after && from && to && from != to && !from->number.empty() && !to->number.empty() &&
        from->server == to->server && parentNumberOf(*from) == parentNumberOf(*to);
}

int RoutingTable::findNeighbour(int direction) const
{
    for (int row = currentRow(); row >= 0 && row < rowCount(); row += direction)
        if (canMove(currentRow(), row))
            return row;
    return -1;
}

void RoutingTable::requestMove(int row, int toRow)
{
    if (m_isOutdated || !canMove(row, toRow))
        return;
    setCurrentCell(row, 0);
    Q_EMIT editRequested({.verb = lab::DesignEdit::moveRoute,
        .name = routeAt(row)->number,
        .to = routeAt(toRow)->number,
        .onlyNode = routeAt(row)->server});
}

void RoutingTable::openReceiver()
{
    if (const auto* route = routeAt(currentRow()); route && m_routing && m_routing->receivers.contains(route->receiver))
        Q_EMIT partRequested({.kind = lab::PartKind::Receiver, .name = route->receiver});
}

void RoutingTable::updateTools()
{
    m_previewLabel->setVisible(m_preview.after != nullptr);
    for (const auto& [button, direction] : {std::pair{m_up, -1}, {m_down, 1}}) {
        button->setVisible(!m_preview.after);
        button->setEnabled(findNeighbour(direction) >= 0);
    }
}

void RoutingTable::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (event->modifiers().testFlag(Qt::ControlModifier) && (key == Qt::Key_Up || key == Qt::Key_Down))
        requestMove(currentRow(), findNeighbour(key == Qt::Key_Up ? -1 : 1));
    else if (key == Qt::Key_Return || key == Qt::Key_Enter)
        openReceiver();
    else
        QTableWidget::keyPressEvent(event);
}

void RoutingTable::mousePressEvent(QMouseEvent* event)
{
    QTableWidget::mousePressEvent(event);
    m_pressedRow = event->button() == Qt::LeftButton ? indexAt(event->pos()).row() : -1;
}

void RoutingTable::mouseReleaseEvent(QMouseEvent* event)
{
    QTableWidget::mouseReleaseEvent(event);
    requestMove(std::exchange(m_pressedRow, -1), indexAt(event->pos()).row());
}

void RoutingTable::resizeEvent(QResizeEvent* event)
{
    QTableWidget::resizeEvent(event);
    fitToWidth();
}

} // namespace halab::app
