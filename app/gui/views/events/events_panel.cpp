#include "gui/views/events/events_panel.h"

#include "gui/views/events/event_filter.h"
#include "gui/views/events/event_model.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

/// What a newcomer wants to see: no scrapes, no probes.
constexpr char mainEvents[] = "kind:alert,silence,nflog,group,notif,decision,node,member,link,cluster,target,step,lab";

struct Preset {
    const char* title;
    const char* filter;
};

constexpr Preset filterPresets[] = {
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Main events"), mainEvents},
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Everything"), ""},
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Decisions"), "kind:decision,group,notify"},
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Alerts and notifications"), "kind:alert,notif,decision"},
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Silences and log entries"), "kind:silence,nflog"},
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Gossip"), "kind:gossip,member,cluster"},
    {QT_TRANSLATE_NOOP("halab::app::EventsPanel", "Scrapes and targets"), "kind:scrape,target"},
};

} // namespace

EventsPanel::EventsPanel(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("eventsPanel"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    makeTools();
    m_model = new EventModel(this);
    m_filter = new EventFilter(this);
    m_filter->setSourceModel(m_model);
    m_filter->setText(m_filterField->text());
    m_note = new QLabel(this);
    m_note->setObjectName(QStringLiteral("filterNote"));
    m_note->setTextFormat(Qt::PlainText);
    m_note->setContentsMargins(16, 4, 16, 4);
    m_note->hide();
    column->addWidget(m_note);
    m_table = new QTableView(this);
    m_table->setModel(m_filter);
    m_table->setAccessibleName(tr("Events"));
    configureRowTable(*m_table);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    auto* header = m_table->horizontalHeader();
    header->setSectionResizeMode(EventModel::Detail, QHeaderView::Stretch);
    column->addWidget(m_table, 1);
    auto* copy = new QAction(tr("&Copy"), m_table);
    copy->setObjectName(QStringLiteral("copyRows"));
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetShortcut);
    connect(copy, &QAction::triggered, this, [this] { QGuiApplication::clipboard()->setText(chosenRows()); });
    m_table->addActions({copy});
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(&Theme::instance(), &Theme::changed, this, &EventsPanel::fitColumns);
    fitColumns();
    connect(m_filterField, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_filter->setText(text);
        m_table->scrollToBottom();
        updateCount();
        tellMistake();
        const int known = m_presets->findData(text);
        m_presets->blockSignals(true);
        m_presets->setCurrentIndex(known >= 0 ? known : m_presets->count() - 1);
        m_presets->blockSignals(false);
    });
    connect(m_presets, &QComboBox::activated, this, [this](int index) {
        const auto filter = m_presets->itemData(index);
        if (!filter.isValid())
            return m_filterField->setFocus(Qt::OtherFocusReason);
        m_filterField->setText(filter.toString());
        m_filterField->setCursorPosition(0);
    });
    // By click or Enter; walking through the rows leaves the inspector alone.
    const auto choose = [this](const QModelIndex& index) {
        const auto* event = m_model->eventAt(m_filter->mapToSource(index).row());
        if (!event)
            return;
        const auto id = event->id;
        Q_EMIT nodeChosen(QString::fromStdString(event->node));
        Q_EMIT eventChosen(id);
    };
    connect(m_table, &QTableView::clicked, this, [choose](const QModelIndex& row) {
        if (!(QGuiApplication::keyboardModifiers() & (Qt::ShiftModifier | Qt::ControlModifier))) // else rows are marked
            choose(row);
    });
    connect(m_table, &QTableView::activated, this, choose);
}

void EventsPanel::makeTools()
{
    m_tools = new QWidget(this);
    auto* row = new QHBoxLayout(m_tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(10);
    m_label = new QLabel(tr("Fi&lter"), m_tools);
    m_label->setProperty("role", "muted");
    m_filterField = new QLineEdit(QString::fromLatin1(mainEvents), m_tools);
    m_filterField->setObjectName(QStringLiteral("eventFilter"));
    m_filterField->setAccessibleName(tr("Event filter"));
    m_filterField->setFont(Theme::mono(0.95));
    m_filterField->setPlaceholderText(tr("kind:alert,gossip  node:alertmanager-2  any word"));
    m_filterField->setCursorPosition(0);
    m_label->setBuddy(m_filterField);
    m_presets = new ComboBox(m_tools);
    m_presets->setSizeAdjustPolicy(QComboBox::AdjustToContents); // less only where there is no room
    m_presets->setMinimumContentsLength(12);
    m_presets->setObjectName(QStringLiteral("eventPresets"));
    m_presets->setAccessibleName(tr("Which events to show"));
    for (const auto& preset : filterPresets)
        m_presets->addItem(tr(preset.title), QString::fromLatin1(preset.filter));
    m_presets->addItem(tr("Custom filter"), QVariant());
    row->addWidget(m_presets);
    row->addWidget(m_label);
    row->addWidget(m_filterField, 1);
}

void EventsPanel::fitColumns()
{
    const QFontMetrics metrics(Theme::font());
    m_table->verticalHeader()->setDefaultSectionSize(metrics.height() + 8);
    auto* header = m_table->horizontalHeader();
    header->resizeSection(EventModel::Time, metrics.averageCharWidth() * 10);
    header->resizeSection(EventModel::Node, metrics.averageCharWidth() * 15);
    header->resizeSection(EventModel::Kind, QFontMetrics(Theme::mono(0.92)).averageCharWidth() * 21);
    m_filterField->setMinimumWidth(9 * Theme::letter());
}

QString EventsPanel::chosenRows() const
{
    auto rows = m_table->selectionModel()->selectedRows();
    std::sort(rows.begin(), rows.end());
    QStringList lines;
    for (const auto& row : rows) {
        QStringList cells;
        for (int column = 0; column < EventModel::ColumnCount; ++column)
            cells << row.siblingAtColumn(column).data().toString();
        lines << cells.join(u'\t');
    }
    return lines.join(u'\n');
}

/// A mistyped filter shows an empty table, which looks as if nothing had happened.
void EventsPanel::tellMistake()
{
    const bool isEmpty = m_filter->rowCount() == 0 && m_model->rowCount() > 0;
    const auto field = isEmpty ? m_filter->unknownField() : QString(); // else it was a word of the text
    if (!field.isEmpty())
        m_note->setText(tr("“%1” is not a field. Use kind: or node:, or type a word to search the text for it.")
                            .arg(sanitizeLine(field)));
    else
        m_note->setText(tr("None of the %1 events match this filter.").arg(m_model->rowCount()));
    m_note->setVisible(isEmpty);
    setLook(m_note, "role", field.isEmpty() ? QStringLiteral("muted") : QStringLiteral("error"));
    setLook(m_filterField, "state", field.isEmpty() ? QString() : QStringLiteral("wrong"));
}

void EventsPanel::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    const bool isWide = width() >= 43 * Theme::letter();
    m_label->setVisible(isWide);
    m_table->setColumnHidden(EventModel::Kind, !isWide); // the sentence says it as well
    // Whole rows only: what is left over stays free below them.
    const int rowHeight = m_table->verticalHeader()->defaultSectionSize();
    const int room = height() - m_table->horizontalHeader()->sizeHint().height() - 2 * m_table->frameWidth();
    layout()->setContentsMargins(0, 0, 0, room > rowHeight ? room % rowHeight : 0);
}

void EventsPanel::setStart(Time start) { m_model->setStart(start); }

void EventsPanel::add(const lab::EventBatch& events)
{
    const auto* bar = m_table->verticalScrollBar();
    const bool atEnd = bar->value() >= bar->maximum() - 4;
    // Where room is made among the old events, the table begins anew: the row at its top stays there.
    const auto* top = atEnd ? nullptr : m_model->eventAt(m_filter->mapToSource(m_table->indexAt({0, 0})).row());
    const auto topEvent = top ? top->id : 0;
    m_model->add(events);
    if (topEvent != 0)
        m_table->scrollTo(m_filter->index(rowUpTo({}, topEvent), 0), QAbstractItemView::PositionAtTop);
    if (atEnd && !m_model->moment())
        m_table->scrollToBottom();
    updateCount();
    if (m_note->isVisible())
        tellMistake();
}

/// The last row that had happened by then, or of several at one moment the one that was chosen; −1: none.
int EventsPanel::rowUpTo(Time moment, EventId event) const
{
    int first = 0, behind = m_filter->rowCount();
    while (first < behind) {
        const int middle = (first + behind) / 2;
        const auto* there = m_model->eventAt(m_filter->mapToSource(m_filter->index(middle, 0)).row());
        if (event != 0 ? there->id <= event : there->at <= moment)
            first = middle + 1;
        else
            behind = middle;
    }
    return first - 1;
}

void EventsPanel::showMoment(std::optional<Time> moment, EventId event)
{
    m_model->setMoment(moment);
    m_table->viewport()->update();
    if (!moment) {
        m_table->clearSelection();
        return m_table->scrollToBottom();
    }
    const int last = rowUpTo(*moment, event);
    if (last < 0)
        return m_table->clearSelection();
    const auto row = m_filter->index(last, EventModel::Time);
    m_table->selectionModel()->setCurrentIndex(row, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    const bool isSeen = m_table->viewport()->rect().contains(m_table->visualRect(row).center());
    m_table->scrollTo(row, isSeen ? QAbstractItemView::EnsureVisible : QAbstractItemView::PositionAtCenter);
}

void EventsPanel::clear()
{
    m_model->clear();
    updateCount();
}

void EventsPanel::updateCount()
{
    const int shown = m_filter->rowCount();
    Q_EMIT titleChanged(shown > 0 ? tr("Events %1").arg(shown) : tr("Events"));
}

} // namespace halab::app
