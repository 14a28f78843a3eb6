#include "gui/operate/cluster/cluster_panel.h"

#include "base/words.h"
#include "gui/kit/platform/browser_words.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/button_menu.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/file_dialog.h"
#include "gui/operate/cluster/finding_places.h"
#include "gui/operate/cluster/mending.h"
#include "gui/operate/cluster/missing_files.h"
#include "gui/operate/cluster/node_tile.h"
#include "gui/session/lab_controller.h"
#include "host/vocabulary.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <functional>
#include <ranges>
#include <set>

namespace halab::app {

using deploy::lint::Severity;

namespace {

bool isOfPlacement(const deploy::lint::Finding& finding)
{
    return finding.rule == "one-machine" || finding.rule == "one-zone" || finding.rule == "same-node";
}

} // namespace

ClusterPanel::ClusterPanel(LabController& controller, QWidget* parent)
    : QFrame(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("guidePanel")); // replaces the guide and shares its style
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeMissing());
    column->addWidget(makeTiles());
    column->addWidget(makeHairline(this));
    auto* headRow = new QHBoxLayout;
    headRow->setContentsMargins(16, 12, 16, 6);
    auto* headBox = new QWidget(this);
    auto* head = new FlowLayout(headBox, 6, 4); // the counts wrap below a long heading
    headRow->addWidget(headBox);
    m_heading = new QLabel(this);
    m_heading->setProperty("role", "section");
    head->addWidget(m_heading);
    for (const char* meaning : {"alert", "pending", "gossip"}) {
        auto* chip = new QLabel(this);
        chip->setProperty("meaning", QString::fromLatin1(meaning));
        m_chips << chip;
        head->addWidget(chip);
    }
    column->addLayout(headRow);
    m_scroll = new QScrollArea(this);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_list = new QWidget;
    m_column = new QVBoxLayout(m_list);
    m_column->setContentsMargins(8, 2, 8, 12);
    m_column->setSpacing(6);
    m_nothing = new WrapLabel(m_list);
    m_nothing->setObjectName(QStringLiteral("noFindings"));
    m_hints = new QPushButton(this);
    m_hints->setObjectName(QStringLiteral("showHints"));
    m_notes = new WrapLabel(m_list);
    m_notes->setObjectName(QStringLiteral("clusterNotes"));
    m_notes->setProperty("role", "muted");
    m_notes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_notes->setContentsMargins(8, 6, 8, 0);
    m_coverage = new WrapLabel(m_list);
    m_coverage->setObjectName(QStringLiteral("coverage"));
    m_coverage->setProperty("role", "muted");
    m_coverage->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_coverage->setContentsMargins(8, 6, 8, 0);
    m_nothing->setContentsMargins(8, 2, 8, 2);
    m_column->addWidget(m_nothing);
    m_column->addWidget(m_hints);
    m_column->addWidget(m_coverage);
    m_column->addWidget(m_notes);
    m_column->addStretch(1);
    m_scroll->setWidget(m_list);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeHairline(this));
    column->addWidget(makeFoot());
    connect(m_hints, &QPushButton::clicked, this, [this] {
        m_hints->hide();
        FindingCard* first = nullptr;
        for (auto* card : m_cards) {
            if (card->isHidden() && first == nullptr)
                first = card;
            card->show();
        }
        if (first != nullptr)
            moveTo(first);
    });
    constexpr int lookAfterMs = 400; // coalesces changes to several nodes
    m_look.setSingleShot(true);
    m_look.setInterval(lookAfterMs);
    connect(&m_look, &QTimer::timeout, this, &ClusterPanel::look);
    connect(&controller, &LabController::eventsArrived, this, [this](const lab::EventBatch& events) {
        if (std::ranges::any_of(*events, [](const Event& event) {
                return event.kind == kind::configReloaded || event.kind == kind::nodeStarted;
            }))
            lookSoon();
    });
    connect(&Theme::instance(), &Theme::changed, this, &ClusterPanel::dress);
    dress();
}

QWidget* ClusterPanel::makeMissing()
{
    auto* box = new QWidget(this);
    auto* card = new QFrame(box);
    card->setProperty("card", "warning");
    m_missing = new WrapLabel(card);
    m_missing->setObjectName(QStringLiteral("missingFiles"));
    (new QVBoxLayout(card))->addWidget(m_missing);
    (new QVBoxLayout(box))->addWidget(card);
    box->layout()->setContentsMargins(12, 12, 12, 0);
    box->hide();
    return box;
}

void ClusterPanel::showMissing()
{
    constexpr qsizetype namedMax = 5;
    const auto names = m_isFromFiles ? missingFiles(m_start.files->reading()) : QStringList();
    const auto named = names.mid(0, namedMax).join(QStringLiteral(", ")) + (names.size() > namedMax ? ", …" : "");
    const auto count =
        Words::tr("%n file is missing: drop the whole folder.|%n files are missing: drop the whole folder.", nullptr,
            int(names.size()));
    m_missing->setText(shownLine(count) + u'\n' +
        tr("Without %1, this cluster does not behave like yours.").arg(breakable(shownLine(named))));
    m_missing->parentWidget()->parentWidget()->setVisible(!names.isEmpty());
}

QWidget* ClusterPanel::makeTiles()
{
    m_tileBox = new QWidget(this);
    auto* column = new QVBoxLayout(m_tileBox);
    column->setContentsMargins(12, 12, 12, 10);
    column->setSpacing(8);
    auto* heading = new QLabel(tr("Add a node"), m_tileBox);
    heading->setProperty("role", "section");
    m_tileGrid = new QGridLayout;
    m_tileGrid->setSpacing(6);
    using Kind = lab::NodeKind;
    for (const auto kind : {Kind::Prometheus, Kind::Alertmanager, Kind::Receiver, Kind::Target}) {
        auto* tile = new NodeTile(kind, m_tileBox);
        connect(tile, &NodeTile::wanted, this, &ClusterPanel::addWanted);
        m_tiles << tile;
        m_tileGrid->addWidget(tile, 0, int(m_tiles.size()) - 1);
    }
    auto* how = new WrapLabel(m_tileBox);
    how->setText(tr("Click one, or drag it into the picture. It starts at once."));
    how->setProperty("role", "muted");
    column->addWidget(heading);
    column->addLayout(m_tileGrid);
    column->addWidget(how);
    column->addWidget(makeDesignButton());
    return m_tileBox;
}

QWidget* ClusterPanel::makeDesignButton()
{
    auto* button = new QToolButton(m_tileBox);
    button->setObjectName(QStringLiteral("design"));
    button->setText(tr("Machines and zones…"));
    button->setToolTip(tr("Add or remove a machine or a zone. To move a node, drag it or use its menu."));
    button->setProperty("kind", "tile");
    button->setFocusPolicy(Qt::StrongFocus);
    button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* menu = new QMenu(button);
    giveMenu(*button, menu);
    connect(&m_controller, &LabController::redesigned, this, [this] {
        m_isRedesigned = true;
        lookSoon();
    });
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        menu->clear();
        if (m_snapshot)
            fillDesignMenu(*menu, *m_snapshot, [this](const lab::Redesign& change) { Q_EMIT redesignWanted(change); });
    });
    return button;
}

/// Arranges the four tiles in two rows if their names don't fit in one.
void ClusterPanel::resizeEvent(QResizeEvent* event)
{
    constexpr double oneRowFrom = 22; // in multiples of the font size
    QFrame::resizeEvent(event);
    const int columns = width() >= oneRowFrom * Theme::letter() ? 4 : 2;
    for (int i = 0; i < m_tiles.size(); ++i)
        m_tileGrid->addWidget(m_tiles[i], i / columns, i % columns);
}

QWidget* ClusterPanel::makeFoot()
{
    auto* box = new QWidget(this);
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(16, 8, 12, 8);
    m_foot = new WrapLabel(box);
    m_foot->setProperty("role", "muted");
    m_open = new QPushButton(this);
    m_open->setObjectName(QStringLiteral("openOthers"));
    m_open->setToolTip(tr("Ctrl+O"));
    row->addWidget(m_foot, 1);
    row->addWidget(m_open);
    connect(m_open, &QPushButton::clicked, this, &ClusterPanel::openWanted);
    return box;
}

void ClusterPanel::begin(const ClusterStart& start)
{
    m_given = m_start = start;
    m_isFromFiles = start.files != nullptr;
    m_snapshot.reset();
    m_isRedesigned = false;
    m_placed.reset();
    m_heading->setText(start.files ? tr("Your files") : tr("Your cluster"));
    m_foot->setText(start.files ? tr("Your files are not changed")
            : start.isCopy      ? tr("A copy. The original is not changed")
                                : tr("Built here"));
    m_open->setText(start.files ? tr("Open other files…") : tr("Open files…"));
    showMissing();
    showFindings();
    addNotes();
}

const deploy::Server* ClusterPanel::ownServer(const std::string& node) const
{
    return m_isFromFiles ? m_start.files->deployment().server(node) : nullptr;
}

void ClusterPanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const auto isSame = [](const lab::NodeView& a, const lab::NodeView& b) { return a.name == b.name; };
    const bool hasOthers = !m_snapshot || !std::ranges::equal(m_snapshot->nodes, snapshot->nodes, isSame);
    m_snapshot = snapshot;
    if (hasOthers)
        lookSoon();
}

/// Lints the running cluster again after a short delay. A cluster from the user's files is only linted again after a
/// redesign, for its placement findings.
void ClusterPanel::lookSoon()
{
    if (!m_isFromFiles || m_isRedesigned)
        m_look.start();
}

void ClusterPanel::look()
{
    m_controller.labFiles(this, [this](const std::map<std::string, std::string>& files) {
        auto read = OwnFiles::ofLab(files);
        if (read && m_isFromFiles && m_isRedesigned) {
            auto placed = read->findings();
            std::erase_if(placed, std::not_fn(isOfPlacement));
            const auto says = &deploy::lint::Finding::message;
            if (m_placed && std::ranges::equal(*m_placed, placed, {}, says, says))
                return;
            m_placed = std::move(placed);
            showFindings();
        }
        if (!read || m_isFromFiles)
            return;
        const bool isNews = !m_start.files || m_start.files->texts() != read->texts();
        m_start.lab.files = files;
        m_start.files = std::make_shared<OwnFiles>(std::move(*read));
        if (isNews)
            showFindings();
    });
}

void ClusterPanel::focusTiles()
{
    if (!m_tiles.isEmpty())
        m_tiles.front()->setFocus(Qt::ShortcutFocusReason);
}

void ClusterPanel::showFindings()
{
    for (auto* card : m_cards) {
        card->hide();
        card->deleteLater();
    }
    m_cards.clear();
    auto findings = m_start.files ? m_start.files->findings() : std::vector<deploy::lint::Finding>{};
    if (m_placed) {
        std::erase_if(findings, isOfPlacement);
        findings.insert(findings.end(), m_placed->begin(), m_placed->end());
    }
    std::ranges::stable_sort(findings, {}, &deploy::lint::Finding::severity);
    const auto mayFold = [this](const deploy::lint::Finding& finding) { // never hide hints caused by a redesign
        return finding.severity == Severity::Hint && !(m_isRedesigned && isOfPlacement(finding));
    };
    const auto hints = int(std::ranges::count_if(findings, mayFold));
    const int count = int(findings.size());
    int number = 0;
    for (const auto& finding : findings) {
        auto* card = new FindingCard(finding, FindingCard::Look::Folding, m_list);
        card->setNumber(++number, count);
        card->setExcerpt(excerptOf(*m_start.files, finding.place));
        card->fileButton()->setVisible(!m_placed || !isOfPlacement(finding));
        card->head()->installEventFilter(this);
        card->head()->setFocusPolicy(number == 1 ? Qt::StrongFocus : Qt::ClickFocus); // the list is a single tab stop
        // Hide multiple hints behind a button if there are more severe findings.
        card->setVisible(!mayFold(finding) || hints == count || hints == 1);
        connect(card, &FindingCard::openChanged, this, [this, card](bool open) {
            if (open)
                moveTo(card);
            else
                light(nullptr);
        });
        connect(card, &FindingCard::hovered, this, [this, card](bool isOver) { light(isOver ? card : nullptr); });
        connect(card, &FindingCard::mendWanted, this, [this, card] { mend(card); });
        connect(card, &FindingCard::fileWanted, this, [this, card] { showFile(card); });
        m_column->insertWidget(m_column->indexOf(m_nothing), card);
        m_cards << card;
    }
    m_hints->setText(tr("Show %1 hints").arg(hints));
    m_hints->setVisible(hints > 1 && hints < count);
    m_nothing->setVisible(count == 0);
    showCoverage();
    showCounts();
}

void ClusterPanel::showCoverage()
{
    constexpr std::size_t gapsMax = 30;
    const auto coverage = m_start.files ? m_start.files->coverage() : deploy::lint::Coverage{};
    const bool isWhole = m_start.files && coverage.gaps.empty();
    m_nothing->setText(!m_start.files ? tr("Not checked yet.")
            : !isWhole                ? tr("No problems found, but not everything could be checked.")
            : m_isFromFiles           ? tr("✓ No problems found in these files.")
                                      : tr("✓ No problems found in this cluster."));
    setLook(m_nothing, "role", isWhole ? QStringLiteral("ok") : QStringLiteral("muted"));
    QStringList lines;
    for (const auto& sentence : deploy::lint::groupSentences(coverage))
        lines << shownLine(sentence);
    if (!coverage.gaps.empty())
        lines << tr("Not checked:");
    std::set<std::string> hindered;
    for (const auto& one : coverage.gaps)
        hindered.insert(one.rules.begin(), one.rules.end());
    for (std::size_t i = 0; i < std::min(coverage.gaps.size(), gapsMax); ++i) {
        auto listed = coverage.gaps[i].listed;
        if (!m_isFromFiles)
            listed.gap.place = {}; // the user has never seen the generated files
        lines << shownLine(deploy::asLine(listed));
    }
    if (coverage.gaps.size() > gapsMax)
        lines << tr("halab check lists the other %1.").arg(coverage.gaps.size() - gapsMax);
    if (!hindered.empty())
        lines << shownLine(deploy::lint::rulesSentence({hindered.begin(), hindered.end()}));
    m_coverage->setText(breakable(wordsHere(lines.join(QStringLiteral("\n\n")))));
    m_coverage->setVisible(!lines.isEmpty());
}

void ClusterPanel::showCounts()
{
    const std::array<std::array<QString, 2>, 3> words{
        {{tr("1 error"), tr("%1 errors")}, {tr("1 warning"), tr("%1 warnings")}, {tr("1 hint"), tr("%1 hints")}}};
    for (int i = 0; i < m_chips.size(); ++i) {
        const auto count = std::ranges::count_if(
            m_cards, [&](const FindingCard* card) { return int(card->finding().severity) == i && !card->isMended(); });
        m_chips[i]->setText(count == 1 ? words.at(std::size_t(i))[0] : words.at(std::size_t(i))[1].arg(count));
        m_chips[i]->setVisible(count > 0);
    }
}

/// Shows how this copy differs from the original deployment, above the findings.
void ClusterPanel::addNotes()
{
    QStringList notes;
    if (!m_start.lab.notes.empty())
        notes << shownText(Words::tr("What is different here, and which faults are kept:"));
    for (const auto& note : m_start.lab.notes)
        notes << shownText(note);
    m_notes->setText(breakable(notes.join(QStringLiteral("\n\n"))));
    m_notes->setVisible(!notes.isEmpty());
    m_column->removeWidget(m_notes);
    m_column->insertWidget(0, m_notes);
}

void ClusterPanel::light(const FindingCard* card)
{
    if (card == nullptr) { // fall back to the expanded card
        const auto open = std::ranges::find_if(m_cards, [](const FindingCard* one) { return one->isOpen(); });
        card = open == m_cards.end() ? nullptr : *open;
    }
    if (card == nullptr || !m_snapshot || card->isMended())
        return Q_EMIT marksWanted({}, {});
    const auto places = placesOf(card->finding(), *m_snapshot);
    Q_EMIT marksWanted(places.nodes, places.missing);
}

/// Expands, focuses and highlights `card`, and collapses all others.
void ClusterPanel::moveTo(FindingCard* card)
{
    for (auto* other : m_cards) {
        other->setOpen(other == card);
        other->head()->setFocusPolicy(other == card ? Qt::StrongFocus : Qt::ClickFocus);
    }
    card->head()->setFocus(Qt::OtherFocusReason);
    QMetaObject::invokeMethod(
        m_scroll, [this, card] { m_scroll->ensureWidgetVisible(card, 0, Theme::letter()); }, Qt::QueuedConnection);
    light(card);
}

void ClusterPanel::goToFinding(int by)
{
    if (m_cards.isEmpty())
        return;
    if (m_hints->isVisible())
        m_hints->click();
    const auto open = std::ranges::find_if(m_cards, [](const FindingCard* one) { return one->isOpen(); });
    const auto count = m_cards.size();
    const auto now = open == m_cards.end() ? (by > 0 ? -1 : count) : open - m_cards.begin();
    moveTo(m_cards[(now + by + count) % count]);
}

/// Up and Down move between findings. Right, Left and Enter expand and collapse them.
bool ClusterPanel::eventFilter(QObject* watched, QEvent* event)
{
    const auto card = std::ranges::find_if(m_cards, [&](const FindingCard* one) { return one->head() == watched; });
    if (event->type() != QEvent::KeyPress || card == m_cards.end())
        return QFrame::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key == Qt::Key_Down || key == Qt::Key_Up) {
        const int by = key == Qt::Key_Down ? 1 : -1;
        for (auto at = (card - m_cards.begin()) + by; at >= 0 && at < m_cards.size(); at += by) {
            if (m_cards[at]->isHidden())
                continue;
            for (auto* other : m_cards)
                other->head()->setFocusPolicy(other == m_cards[at] ? Qt::StrongFocus : Qt::ClickFocus);
            m_cards[at]->head()->setFocus(Qt::OtherFocusReason);
            m_scroll->ensureWidgetVisible(m_cards[at], 0, Theme::letter());
            break;
        }
        return true;
    }
    const bool unfolds = key == Qt::Key_Right && !(*card)->isOpen(), folds = key == Qt::Key_Left && (*card)->isOpen();
    if (!unfolds && !folds && key != Qt::Key_Return && key != Qt::Key_Enter)
        return QFrame::eventFilter(watched, event);
    (*card)->head()->click();
    return true;
}

/// The changes that a repair will make to the running cluster, held while the nodes' current files are fetched.
struct ClusterPanel::Mending {
    std::shared_ptr<OwnFiles> files;
    deploy::ClusterFiles lab;
    std::vector<NodeChange> changes;
    std::size_t asked = 0; ///< files whose current text hasn't arrived yet
    QString refusal; ///< a node whose file was edited so that the repair no longer applies, or empty
};

/// Applies a finding's repair to the running nodes and reloads them. It changes either all affected nodes or none.
void ClusterPanel::mend(FindingCard* card)
{
    const auto refuse = [this](const Error& error) {
        Q_EMIT said(tr("Could not fix this: %1").arg(shownText(error.toString())));
    };
    auto mending = std::make_shared<Mending>();
    mending->files = std::make_shared<OwnFiles>(*m_start.files);
    if (const auto mended = mending->files->mend(card->finding()); !mended)
        return refuse(mended.error());
    auto lab = mending->files->cluster();
    if (!lab)
        return refuse(lab.error());
    mending->lab = std::move(*lab);
    auto changes = changesBetween(m_start.lab, mending->lab);
    if (!changes)
        return refuse(changes.error());
    mending->changes = std::move(*changes);
    const auto written = [](const NodeChange& change) { return !change.file.empty(); };
    mending->asked = std::size_t(std::ranges::count_if(mending->changes, written));
    if (mending->asked == 0)
        return finishMending(card, *mending);
    for (auto& change : mending->changes | std::views::filter(written))
        m_controller.settings(QString::fromStdString(change.node), card,
            [this, card, mending, &change](const lab::NodeSettings& settings) {
                const auto file = std::ranges::find(settings.files, change.file, &lab::NodeSettings::File::path);
                auto text =
                    file == settings.files.end() ? std::nullopt : withChange(file->text, change.before, change.after);
                if (text)
                    change.after = std::move(*text);
                else
                    mending->refusal = shownLine(change.node);
                if (--mending->asked == 0)
                    finishMending(card, *mending);
            });
}

void ClusterPanel::finishMending(FindingCard* card, const Mending& mending)
{
    if (!mending.refusal.isEmpty())
        return Q_EMIT said(
            tr("%1 has a different text there now. Correct it on its page Configuration.").arg(mending.refusal));
    m_start.files = mending.files;
    m_start.lab = mending.lab;
    for (const auto& change : mending.changes)
        for (const auto& command : commandsFor(change))
            m_controller.perform(command);
    card->setMended(true);
    card->head()->setFocus(Qt::OtherFocusReason);
    showCounts();
    light(card);
}

void ClusterPanel::showFile(const FindingCard* card)
{
    const auto& place = card->finding().place;
    const auto text = m_start.files->texts().find(place.file);
    if (text == m_start.files->texts().end())
        return;
    auto* dialog = new FileDialog(place, text->second, shownText(card->finding().message), window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void ClusterPanel::dress()
{
    const auto& theme = Theme::instance();
    for (auto* chip : m_chips) {
        const auto color = theme.meaning(chip->property("meaning").toString());
        const auto ground = theme.soft(color);
        chip->setFont(Theme::font(11.0 / 13, QFont::DemiBold));
        chip->setStyleSheet(QStringLiteral("color:%1; background:%2; border-radius:5px; padding:2px 7px;")
                                .arg(theme.readable(color, ground).name(), ground.name()));
    }
}

} // namespace halab::app
