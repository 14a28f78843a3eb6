#include "gui/views/topology/node_table.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QContextMenuEvent>
#include <QHeaderView>
#include <QKeyEvent>

#include <utility>

namespace halab::app {

void NodeModel::show(const lab::SnapshotPtr& snapshot)
{
    const bool sameRows = m_snapshot && m_snapshot->nodes.size() == snapshot->nodes.size();
    if (!sameRows)
        beginResetModel();
    m_snapshot = snapshot;
    m_texts.resize(snapshot->nodes.size());
    for (int row = 0; row < rowCount(); ++row) {
        auto texts = textsOf(snapshot->nodes[std::size_t(row)]);
        if (std::exchange(m_texts[std::size_t(row)], texts) != texts && sameRows)
            Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
    }
    if (!sameRows)
        endResetModel();
}

QString NodeModel::nameAt(int row) const
{
    return row >= 0 && row < rowCount() ? QString::fromStdString(m_snapshot->nodes[std::size_t(row)].name) : QString();
}

int NodeModel::rowOf(const QString& node) const
{
    for (int row = 0; row < rowCount(); ++row)
        if (nameAt(row) == node)
            return row;
    return -1;
}

int NodeModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() || !m_snapshot ? 0 : int(m_snapshot->nodes.size());
}

/// What is wrong with the links to other nodes, once each.
QStringList NodeModel::linkNotes(const lab::NodeView& node) const
{
    QStringList notes;
    for (const auto& link : m_snapshot->links) {
        if (link.from != node.name || (!link.cut && !link.degraded))
            continue;
        const auto note = (link.cut ? tr("cut off from %1") : tr("bad link to %1")).arg(sanitizeText(link.to));
        if (!notes.contains(note))
            notes << note;
    }
    return notes;
}

QString NodeModel::text(const lab::NodeView& node, int column) const
{
    const bool alertmanager = node.kind == lab::NodeKind::Alertmanager,
               prometheus = node.kind == lab::NodeKind::Prometheus;
    const QString none = QStringLiteral("–");
    if (node.isPlanOnly && column != Name && column != Kind && column != Note)
        return none;
    switch (column) {
    case Name:
        return sanitizeText(node.name);
    case Kind:
        return sanitizeText(lab::kindOf(node.kind).keyword);
    case State:
        return QString::fromUtf8(nodeStateName(node.state).data(), qsizetype(nodeStateName(node.state).size()));
    case Position:
        return alertmanager && node.position >= 0 ? QString::number(node.position) : none;
    case Peers:
        if (node.members == lab::NodeView::unknown)
            return tr("unknown");
        return alertmanager ? QStringLiteral("%1/%2").arg(node.members).arg(node.membersExpected) : none;
    case Alerts:
        if (node.alertsFiring == lab::NodeView::unknown)
            return tr("unknown");
        if (prometheus)
            return tr("%1 firing, %2 pending").arg(node.alertsFiring).arg(node.alertsPending);
        return alertmanager ? QString::number(node.alertsFiring) : none;
    case Silences:
        if (node.silencesActive == lab::NodeView::unknown)
            return tr("unknown");
        return alertmanager ? tr("%1 active, %2 expired").arg(node.silencesActive).arg(node.silencesExpired) : none;
    case Note: {
        QStringList notes{sanitizeText(node.stateText)};
        if (!node.badge.empty())
            notes << sanitizeText(node.badge);
        return (notes + linkNotes(node)).join(QStringLiteral("; "));
    }
    default:
        return {};
    }
}

QStringList NodeModel::textsOf(const lab::NodeView& node) const
{
    QStringList texts;
    texts.reserve(ColumnCount);
    for (int column = 0; column < ColumnCount; ++column)
        texts << text(node, column);
    return texts;
}

QVariant NodeModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid() || index.row() >= rowCount())
        return {};
    const auto& node = m_snapshot->nodes[std::size_t(index.row())];
    if (role == Qt::DisplayRole)
        return m_texts[std::size_t(index.row())].value(index.column());
    if (role == Qt::ToolTipRole)
        return sanitizeText(node.address);
    if (role == Qt::ForegroundRole && index.column() == State)
        return stateColor(node.state);
    return {};
}

QVariant NodeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QStringList names{
        tr("Node"), tr("Kind"), tr("State"), tr("Position"), tr("Peers"), tr("Alerts"), tr("Silences"), tr("Note")};
    return names.value(section);
}

NodeTable::NodeTable(QWidget* parent)
    : QTableView(parent)
    , m_model(new NodeModel(this))
{
    setObjectName(QStringLiteral("nodeTable"));
    setAccessibleName(tr("Nodes of the cluster"));
    setModel(m_model);
    configureRowTable(*this);
    verticalHeader()->setDefaultSectionSize(QFontMetrics(Theme::font()).height() + 14);
    horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    horizontalHeader()->setStretchLastSection(true);
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this,
        [this](const QModelIndex& current) { Q_EMIT nodeSelected(m_model->nameAt(current.row())); });
}

void NodeTable::showSnapshot(const lab::SnapshotPtr& snapshot) { m_model->show(snapshot); }

void NodeTable::setSelected(const QString& node)
{
    if (node.isEmpty())
        selectionModel()->clear(); // so that a click on the same row chooses it again
    const int row = m_model->rowOf(node);
    if (row >= 0 && row != currentIndex().row())
        setCurrentIndex(m_model->index(row, 0));
}

void NodeTable::contextMenuEvent(QContextMenuEvent* event)
{
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const auto index = byKey ? currentIndex() : indexAt(viewport()->mapFrom(this, event->pos()));
    const auto name = m_model->nameAt(index.row());
    if (!name.isEmpty())
        Q_EMIT menuWanted(name, viewport()->mapToGlobal(visualRect(index).center()));
}

void NodeTable::keyPressEvent(QKeyEvent* event)
{
    const auto name = m_model->nameAt(currentIndex().row());
    if (!name.isEmpty() && (event->key() == Qt::Key_M || event->key() == Qt::Key_Menu))
        Q_EMIT menuWanted(name, viewport()->mapToGlobal(visualRect(currentIndex()).center()));
    else if (!name.isEmpty() && event->key() == Qt::Key_Delete)
        Q_EMIT stopWanted(name);
    else if (!name.isEmpty() && event->key() == Qt::Key_Escape)
        Q_EMIT clusterSelected();
    else
        QTableView::keyPressEvent(event);
}

} // namespace halab::app
