#include "gui/workspace/runs/runs_page.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/page_stack.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/workspace/runs/lane_delegate.h"
#include "gui/workspace/runs/runs.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QShortcut>
#include <QTableWidget>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace halab::app {

namespace {

struct RunColumn {
    enum { Name, Lane, CameTo, Count };
};
struct DifferenceColumn {
    enum { When, Run, What, Count };
};

constexpr int compareEveryMs = 250; ///< Time between updates while a run advances.
/// Largest fraction of a table's width for its run name column, so that a long name leaves space for the other columns.
constexpr double nameShareMax = 0.36, ownerShareMax = 0.22;
constexpr int besideFrom = 48; ///< Page width, in characters, from which the two tables are placed side by side.

QTableWidget* makeTable(QWidget* parent, const char* name, const QString& about, int columns)
{
    auto* table = new QTableWidget(0, columns, parent);
    table->setObjectName(QString::fromLatin1(name));
    table->setAccessibleName(about);
    makeRowTable(*table);
    table->horizontalHeader()->setTextElideMode(Qt::ElideRight);
    table->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    return table;
}

/// Formats the run's firing and resolved notification counts. They are counted separately, because a total of two could
/// mean a duplicate or a notification and its resolution.
QString resultOf(const Run& run, Time until, Time start)
{
    const auto count = [&run, until](bool isResolved) {
        return std::ranges::count_if(run.marks, [&](const RunMark& mark) {
            return mark.kind == RunMark::Kind::Notification && mark.at <= until && mark.isResolved == isResolved;
        });
    };
    return RunsPage::tr("%1 firing, %2 resolved, until %3")
        .arg(count(false))
        .arg(count(true))
        .arg(labTime(until, start));
}

} // namespace

RunsPage::RunsPage(Runs& runs, QWidget* parent)
    : QWidget(parent)
    , m_runs(runs)
    , m_pages(new PageStack(this))
    , m_soon(new QTimer(this))
{
    setObjectName(QStringLiteral("runsPage"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_pages);

    auto* nothing = new QWidget(m_pages);
    auto* words = new QVBoxLayout(nothing);
    words->setContentsMargins(16, 12, 16, 12);
    m_alone = new WrapLabel(nothing);
    m_alone->setObjectName(QStringLiteral("runsAlone"));
    m_world = new QPushButton(tr("Run it simulated…"), nothing);
    m_world->setObjectName(QStringLiteral("runSimulated"));
    words->addWidget(m_alone);
    words->addWidget(m_world, 0, Qt::AlignLeft);
    words->addStretch(1);
    m_pages->addWidget(nothing);
    connect(m_world, &QPushButton::clicked, this, &RunsPage::worldWanted);

    makeTables();
    makeTools();
    m_soon->setSingleShot(true);
    m_soon->setInterval(compareEveryMs);
    connect(m_soon, &QTimer::timeout, this, &RunsPage::showLanes);
    connect(&runs, &Runs::changed, this, &RunsPage::showRuns);
    connect(&runs, &Runs::grown, this, [this] {
        if (isVisible() && !m_soon->isActive())
            m_soon->start();
    });
    connect(&Theme::instance(), &Theme::changed, this, &RunsPage::showButtons);
    showRuns();
}

void RunsPage::makeTables()
{
    auto* both = new QWidget(m_pages);
    auto* column = new QVBoxLayout(both);
    column->setContentsMargins(12, 4, 12, 6);
    column->setSpacing(4);
    m_sentence = new WrapLabel(both);
    m_sentence->setObjectName(QStringLiteral("runsDiffer"));
    m_sentence->setTextFormat(Qt::PlainText);
    column->addWidget(m_sentence);
    m_sides = new QBoxLayout(QBoxLayout::LeftToRight);
    m_sides->setSpacing(12);
    column->addLayout(m_sides, 1);
    m_table = makeTable(both, "runs", tr("Runs of this lab"), RunColumn::Count);
    m_table->setEditTriggers(QAbstractItemView::EditKeyPressed | QAbstractItemView::SelectedClicked);
    m_table->setItemDelegateForColumn(RunColumn::Lane, new LaneDelegate(m_runs, m_table));
    m_differences = makeTable(both, "differences", tr("Events in only one of the two runs"), DifferenceColumn::Count);
    m_differences->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_sides->addWidget(m_table, 4);
    m_sides->addWidget(m_differences, 3);
    m_pages->addWidget(both);
    connect(m_table, &QTableWidget::itemSelectionChanged, this, [this] {
        if (!m_isFilling)
            showLanes();
    });
    connect(m_table, &QTableWidget::itemChanged, this, [this](const QTableWidgetItem* item) {
        if (m_isFilling || item->column() != RunColumn::Name)
            return;
        // Renaming rebuilds the rows, so it is deferred until this item's change is complete.
        QMetaObject::invokeMethod(
            this, [this, row = item->row(), name = item->text()] { m_runs.rename(row, name); }, Qt::QueuedConnection);
    });
    // Enter and a double click activate a run. F2 renames it.
    connect(
        m_table, &QTableWidget::activated, this, [this](const QModelIndex& index) { Q_EMIT runWanted(index.row()); });
    connect(m_differences, &QTableWidget::activated, this, [this](const QModelIndex& index) {
        Q_EMIT momentWanted(
            Time(Duration(index.siblingAtColumn(DifferenceColumn::When).data(Qt::UserRole).toLongLong())));
    });
}

void RunsPage::makeTools()
{
    m_tools = new QWidget(this);
    m_tools->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(m_tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    m_show = new QPushButton(tr("Show this run"), m_tools);
    m_show->setObjectName(QStringLiteral("showRun"));
    m_show->setToolTip(tr("Show this run in all views. You can let it run on (Enter)"));
    const auto tool = [this](const char* name, const QString& text) {
        auto* button = new QToolButton(m_tools);
        button->setObjectName(QString::fromLatin1(name));
        button->setAccessibleName(text);
        button->setToolTip(text);
        button->setFocusPolicy(Qt::StrongFocus);
        return button;
    };
    m_rename = tool("renameRun", tr("Rename this run (F2)"));
    m_rename->setText(tr("Rename…"));
    m_remove = tool("removeRun", tr("Delete this run (Delete)"));
    for (QWidget* widget : std::initializer_list<QWidget*>{m_show, m_rename, m_remove})
        row->addWidget(widget);
    connect(m_show, &QPushButton::clicked, this, [this] { Q_EMIT runWanted(selected()); });
    connect(m_rename, &QToolButton::clicked, this, [this] {
        if (auto* item = m_table->item(selected(), RunColumn::Name))
            m_table->editItem(item);
    });
    connect(m_remove, &QToolButton::clicked, this, [this] { m_runs.remove(selected()); });
    auto* key = new QShortcut(Qt::Key_Delete, m_table);
    key->setContext(Qt::WidgetShortcut);
    connect(key, &QShortcut::activated, m_remove, &QToolButton::click);
}

void RunsPage::setSimulated(bool simulated)
{
    if (std::exchange(m_isSimulated, simulated) != simulated)
        showRuns();
}

int RunsPage::selected() const
{
    const auto rows = m_table->selectionModel()->selectedRows();
    return rows.isEmpty() ? m_runs.current() : rows.front().row();
}

void RunsPage::select(int run) { m_table->selectRow(run); }

void RunsPage::showRuns()
{
    m_pages->setCurrentIndex(m_runs.count() > 1 ? 1 : 0);
    m_world->setVisible(!m_isSimulated);
    m_alone->setText(m_isSimulated
            ? tr("This is the only run so far. To make another one, drag the time line back, press “Go on from here” "
                 "and do something else. You can then compare both runs here.")
            : tr("This lab uses real sockets and real time, so you cannot change its past. In the simulated world you "
                 "can, and then compare both runs here."));
    m_isFilling = true;
    const auto current = m_runs.current();
    m_table->setRowCount(m_runs.count());
    for (int row = 0; row < m_runs.count(); ++row) {
        const auto& run = m_runs.at(row);
        auto* name = new QTableWidgetItem(run.name);
        auto font = m_table->font();
        font.setBold(row == current);
        name->setFont(font);
        name->setToolTip(run.name + u'\n' +
            (row == current ? tr("This run is on the screen")
                            : tr("Press Enter to show this run, or F2 to rename it")));
        name->setData(Qt::AccessibleTextRole, row == current ? tr("%1, shown now").arg(run.name) : run.name);
        m_table->setItem(row, RunColumn::Name, name);
        for (const int column : {int(RunColumn::Lane), int(RunColumn::CameTo)}) {
            auto* item = new QTableWidgetItem;
            item->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
            m_table->setItem(row, column, item);
        }
    }
    m_table->selectRow(current);
    m_isFilling = false;
    showLanes();
}

void RunsPage::showLanes()
{
    if (m_runs.count() < 2)
        return showButtons();
    m_isFilling = true;
    auto* lanes = static_cast<LaneDelegate*>(m_table->itemDelegateForColumn(RunColumn::Lane));
    m_table->setHorizontalHeaderLabels({tr("Run"),
        tr("Time, %1 to %2").arg(labTime(m_runs.start(), m_runs.start()), labTime(lanes->end(), m_runs.start())),
        tr("Notifications")});
    const auto* trial = trialShown();
    for (int row = 0; row < m_runs.count(); ++row) {
        const auto& run = m_runs.at(row);
        const auto leaves = run.parent < 0
            ? tr("from the beginning")
            : tr("branches off %1 at %2")
                  .arg(m_runs.at(run.parent).name, labTime(m_runs.start() + run.from, m_runs.start()));
        m_table->item(row, RunColumn::Lane)->setData(Qt::AccessibleTextRole, leaves);
        m_table->item(row, RunColumn::Lane)->setToolTip(leaves);
        const auto is = row == m_runs.current() ? m_runs.currentIs() : Runs::Current::Here;
        m_table->item(row, RunColumn::CameTo)
            ->setText(is == Runs::Current::ComesBack ? tr("restoring…")
                    : is == Runs::Current::Lost      ? tr("lost")
                                                     : resultOf(run, m_runs.countedUntil(row, trial), m_runs.start()));
    }
    m_isFilling = false;
    showDifferences();
    fitColumns();
    m_table->viewport()->update();
}

/// Returns the “What if” run of the current comparison, or nullptr if it involves none.
const Run* RunsPage::trialShown() const
{
    const int one = selected(), other = m_runs.counterpartOf(one);
    return other < 0 || one >= m_runs.count() ? nullptr : m_runs.trialBetween(one, other);
}

void RunsPage::showDifferences()
{
    const int one = selected(), other = m_runs.counterpartOf(one);
    if (other < 0 || one >= m_runs.count())
        return;
    if (m_runs.currentIs() != Runs::Current::Here)
        return showWhoIsMissing();
    // The older run comes first.
    const auto &first = m_runs.at(std::min(one, other)), &second = m_runs.at(std::max(one, other));
    const auto* trial = trialShown();
    const auto both = std::min(first.end, second.end);
    const auto until = trial
        ? RunEnds{m_runs.countedUntil(std::min(one, other), trial), m_runs.countedUntil(std::max(one, other), trial)}
        : RunEnds{both, both};
    const auto comparison = compareRuns(first.marks, second.marks, until);
    static_cast<LaneDelegate*>(m_table->itemDelegateForColumn(RunColumn::Lane))->setParting(comparison.parts);
    auto sentence = comparisonInWords(comparison, first.name, second.name, m_runs.start());
    if (trial && (until.one < both || until.other < both))
        sentence += u' ' + tr("The comparison ends with the step “%1”.").arg(trial->step.title);
    if (sentence != m_sentence->text())
        m_sentence->setText(sentence);
    m_differences->setHorizontalHeaderLabels({tr("Time"), tr("Only in"), tr("What happened")});
    m_differences->setRowCount(int(comparison.differences.size()));
    m_differences->setVisible(!comparison.differences.isEmpty());
    for (int row = 0; row < m_differences->rowCount(); ++row) {
        const auto& difference = comparison.differences[row];
        const bool isOfFirst = difference.other.isEmpty();
        auto* at = new QTableWidgetItem(labTime(difference.at, m_runs.start()));
        at->setData(Qt::UserRole, qlonglong(difference.at.time_since_epoch().count()));
        m_differences->setItem(row, DifferenceColumn::When, at);
        const auto put = [&](int column, const QString& text) {
            auto* item = new QTableWidgetItem(text);
            item->setToolTip(text);
            m_differences->setItem(row, column, item);
        };
        put(DifferenceColumn::Run, isOfFirst ? first.name : second.name);
        put(DifferenceColumn::What, isOfFirst ? difference.one : difference.other);
    }
    showButtons();
}

/// Shows that the current run is being restored or was lost. Differences are hidden, because the run's marks are
/// incomplete.
void RunsPage::showWhoIsMissing()
{
    static_cast<LaneDelegate*>(m_table->itemDelegateForColumn(RunColumn::Lane))->setParting({});
    const auto text = m_runs.currentIs() == Runs::Current::Lost
        ? tr("“%1” could not be restored. Your other runs are as you left them.")
        : tr("The lab is replaying “%1”. When it has finished, you see the differences here.");
    m_sentence->setText(text.arg(m_runs.at(m_runs.current()).name));
    m_differences->setRowCount(0);
    m_differences->hide();
    showButtons();
}

void RunsPage::showButtons()
{
    const bool hasRuns = m_runs.count() > 1, isOther = hasRuns && selected() != m_runs.current();
    m_show->setEnabled(isOther);
    m_rename->setEnabled(hasRuns);
    m_remove->setEnabled(isOther);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_show, m_rename, m_remove})
        widget->setVisible(hasRuns);
    m_remove->setIcon(symbolIcon(Symbol::Cross, Theme::instance().colors().text));
}

void RunsPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    showLanes(); // A run may have advanced while the page was hidden.
}

void RunsPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const bool isWide = width() / Theme::letter() >= besideFrom;
    m_sides->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    fitColumns();
}

void RunsPage::fitColumns()
{
    const auto fitName = [](QTableWidget& table, int column, double shareMax) {
        // sizeHintForColumn() is protected in QTableView.
        const auto& view = static_cast<const QAbstractItemView&>(table);
        table.horizontalHeader()->setSectionResizeMode(column, QHeaderView::Fixed);
        const int wanted = std::max(view.sizeHintForColumn(column), table.horizontalHeader()->sectionSizeHint(column));
        table.setColumnWidth(column, std::min(wanted, int(shareMax * table.viewport()->width())));
    };
    auto* header = m_table->horizontalHeader();
    fitName(*m_table, RunColumn::Name, nameShareMax);
    header->setSectionResizeMode(RunColumn::Lane, QHeaderView::Stretch);
    header->setSectionResizeMode(RunColumn::CameTo, QHeaderView::ResizeToContents);
    auto* columns = m_differences->horizontalHeader();
    columns->setSectionResizeMode(DifferenceColumn::When, QHeaderView::ResizeToContents);
    fitName(*m_differences, DifferenceColumn::Run, ownerShareMax);
    columns->setSectionResizeMode(DifferenceColumn::What, QHeaderView::Stretch);
}

} // namespace halab::app
