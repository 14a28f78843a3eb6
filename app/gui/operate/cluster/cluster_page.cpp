#include "gui/operate/cluster/cluster_page.h"

#include "base/unzip.h"
#include "common/labs/zipped_lab.h"
#include "common/link_file.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/text_scaling.h"
#include "gui/operate/cluster/build_card.h"
#include "gui/operate/cluster/open_card.h"
#include "gui/operate/cluster/recent_card.h"

#include <QApplication>
#include <QFileInfo>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int recentClustersShownByDefault = 6;

/// Creates a card that appears in the middle of `window` if it still exists after a moment. Its button disables
/// it, and then deletes it.
/// Unlike a dialog, it leaves the focus where it is, so the duration of the work changes nothing else.
QWidget* makeProgressCard(const QString& text, const QString& cancelText, QWidget* window)
{
    constexpr int delayMs = 300, widthMax = 360;
    auto* card = new QFrame(window);
    card->setObjectName(QStringLiteral("openProgress"));
    card->setProperty("card", "true");
    auto* bar = new QProgressBar(card);
    bar->setRange(0, 0);
    bar->setAccessibleName(text);
    auto* cancel = new QPushButton(sanitizeLabel(cancelText), card);
    QObject::connect(cancel, &QPushButton::clicked, card, [card] { card->setEnabled(false); });
    QObject::connect(cancel, &QPushButton::clicked, card, &QObject::deleteLater);
    auto* label = makePlainLabel(text, "", card);
    auto* column = new QVBoxLayout(card);
    column->setContentsMargins(24, 18, 24, 18);
    column->addWidget(label);
    column->addWidget(bar);
    column->addWidget(cancel, 0, Qt::AlignRight);
    card->hide();
    QTimer::singleShot(delayMs, card, [card, window] {
        card->setFixedWidth(std::min(scaledToFont(widthMax), window->width()));
        card->adjustSize();
        card->move(window->rect().center() - card->rect().center());
        card->show();
        card->raise();
    });
    return card;
}

} // namespace

ClusterPage::ClusterPage(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("clusterPage"));
    auto* column = makeTightColumn(this);
    column->addWidget(makeTopBar());
    m_scroll = makeVerticalScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    auto* content = new QWidget;
    auto* body = new QVBoxLayout(content);
    body->setSpacing(18);
    m_cardsLayout = new QHBoxLayout;
    m_cardsLayout->setSpacing(16);
    m_buildCard = new BuildCard(content);
    m_openCard = new OpenCard(content);
    m_cardsLayout->addWidget(m_buildCard, 3);
    m_cardsLayout->addWidget(m_openCard, 2);
    body->addLayout(m_cardsLayout);
    body->addWidget(makeRecentSection(content));
    body->addStretch(1);
    m_scroll->setWidget(content);
    column->addWidget(m_scroll, 1);
    column->addWidget(makeStatusBar());
    connect(
        m_buildCard, &BuildCard::startRequested, this, [this] { start(clusterFromCounts(m_buildCard->counts()), {}); });
    connect(m_buildCard, &BuildCard::emptyStartRequested, this, [this] { Q_EMIT startRequested(emptyCluster()); });
    connect(m_openCard, &OpenCard::chooseFilesRequested, this, &ClusterPage::chooseFiles);
    connect(m_openCard, &OpenCard::chooseFolderRequested, this, &ClusterPage::chooseFolder);
    connect(&Theme::instance(), &Theme::changed, this, &ClusterPage::applyTheme);
    applyTheme();
}

QFrame* ClusterPage::makeTopBar()
{
    auto [bar, row] = makePageBar(this, "topBar", {14, 9, 14, 9});
    row->setSpacing(8);
    m_backButton = makeIconButton(bar, "clusterBack", tr("All exercises"), QStringLiteral("Alt+Left"));
    auto* title = new QLabel(tr("Your own cluster"), bar);
    title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_themeButton = makeIconButton(bar, "clusterTheme", tr("Light or dark"), QStringLiteral("Ctrl+T"));
    row->addWidget(m_backButton);
    row->addSpacing(4);
    row->addWidget(title);
    row->addStretch(1);
    row->addWidget(m_themeButton);
    connect(m_backButton, &QToolButton::clicked, this, &ClusterPage::backRequested);
    connect(m_themeButton, &QToolButton::clicked, this, &ClusterPage::themeToggleRequested);
    return bar;
}

QFrame* ClusterPage::makeStatusBar()
{
    auto [bar, row] = makePageBar(this, "statusBar", {16, 5, 16, 5});
    auto* networkNote = makePlainLabel(hasCapability(Capability::Sockets)
            ? tr("All nodes run inside HA Lab and use only addresses in 127.0.0.0/8")
            : tr("The nodes run inside this page and reach nothing outside it"),
        "muted", bar);
    row->addWidget(networkNote, 1);
    return bar;
}

QWidget* ClusterPage::makeRecentSection(QWidget* parent)
{
    m_recentBox = new QWidget(parent);
    auto* column = new QVBoxLayout(m_recentBox);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    m_recentTitle = new QLabel(tr("Recent clusters"), m_recentBox);
    m_recentGrid = new QGridLayout;
    m_recentGrid->setSpacing(16);
    m_showAllButton = makePushButton(m_recentBox, "allRecent", tr("Show all"));
    m_showAllButton->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(m_showAllButton, &QPushButton::clicked, this, [this] {
        m_showsAllRecent = true;
        showRecent();
        if (m_recentCards.size() > recentClustersShownByDefault)
            m_recentCards[recentClustersShownByDefault]->setFocus(Qt::OtherFocusReason);
    });
    column->addWidget(m_recentTitle);
    column->addLayout(m_recentGrid);
    column->addWidget(m_showAllButton);
    return m_recentBox;
}

void ClusterPage::reset()
{
    m_showsAllRecent = false;
    m_openCard->showError({}, {});
    showRecent();
    m_buildCard->startButton()->setFocus(Qt::OtherFocusReason);
}

void ClusterPage::showRecent()
{
    for (auto* card : m_recentCards) {
        card->hide();
        card->deleteLater(); // we may be inside one of the card's signals
    }
    m_recentCards.clear();
    const auto clusters = RecentClusters::openable();
    for (const auto& cluster : m_showsAllRecent ? clusters : clusters.mid(0, recentClustersShownByDefault)) {
        auto* card = new RecentCard(cluster, m_recentBox);
        connect(card, &QAbstractButton::clicked, this, [this, cluster] { startRecent(cluster); });
        connect(card, &RecentCard::removeRequested, this, [this, cluster] { removeRecent(cluster); });
        m_recentCards << card;
    }
    m_recentBox->setVisible(!clusters.isEmpty());
    m_showAllButton->setVisible(clusters.size() > m_recentCards.size());
    updateLayout();
}

void ClusterPage::startRecent(const RecentCluster& cluster)
{
    if (cluster.paths.isEmpty())
        return start(clusterFromCounts(cluster.counts), {});
    open(cluster.paths);
}

void ClusterPage::removeRecent(const RecentCluster& cluster)
{
    RecentClusters::forget(cluster);
    showRecent();
    if (!m_recentCards.isEmpty())
        m_recentCards.front()->setFocus(Qt::OtherFocusReason);
    else
        m_buildCard->startButton()->setFocus(Qt::OtherFocusReason);
}

void ClusterPage::open(const QStringList& paths, const std::function<void()>& then)
{
    m_openCard->showDropHint({});
    if (const auto link = paths.size() == 1 ? readLinkFile(paths.front().toStdString()) : std::nullopt)
        return Q_EMIT openLinkRequested(QString::fromStdString(*link));
    m_lastFolder = QFileInfo(paths.value(0)).absolutePath();
    QString lab = paths.size() == 1 ? labFolderOf(paths.front()) : QString();
    const auto first = paths.value(0).toStdString();
    const bool isZip = paths.size() == 1 && QFileInfo(paths.front()).isFile() && hasZipExtension(first);
    if (const auto zipped = isZip ? unpackLab(first) : fail(ErrorKind::NotFound, {})) {
        syncStorage();
        lab = QString::fromStdString(*zipped);
    } else if (zipped.error().kind != ErrorKind::NotFound) {
        return showOpenError(paths, zipped.error());
    }
    if (lab.isEmpty())
        return readInBackground(paths, then);
    Q_EMIT openLabRequested(lab);
    then();
}

void ClusterPage::readInBackground(const QStringList& paths, const std::function<void()>& then)
{
    delete m_openProgress; // The result of an earlier call is dropped with its card.
    m_openProgress = makeProgressCard(
        tr("Reading %1…").arg(sanitizeLine(QFileInfo(paths.value(0)).fileName())), tr("Cancel"), window());
    runAsync(
        m_openProgress, [paths] { return clusterFromFiles(paths); },
        [this, paths, then](const Result<ClusterStart>& opened) {
            const bool wasCanceled = !m_openProgress->isEnabled();
            delete m_openProgress;
            if (wasCanceled)
                return;
            if (!opened)
                return showOpenError(paths, opened.error());
            start(*opened, paths);
            then();
        });
}

void ClusterPage::showOpenError(const QStringList& paths, const Error& error)
{
    const auto title = tr("%1 cannot be opened").arg(sanitizeLine(QFileInfo(paths.value(0)).fileName()));
    const auto reason = adaptTextForPlatform(sanitizeText(error.toString()));
    m_openCard->showError(title, reason);
    m_scroll->ensureWidgetVisible(m_openCard);
    m_openCard->filesButton()->setFocus(Qt::OtherFocusReason);
    Q_EMIT openFailed(title + QStringLiteral("\n\n") + reason);
}

void ClusterPage::start(const ClusterStart& start, const QStringList& paths)
{
    m_openCard->showError({}, {});
    RecentClusters::remember(start, paths);
    Q_EMIT startRequested(start);
}

void ClusterPage::chooseFiles()
{
    app::chooseFiles(this,
        {.title = tr("Choose configuration files of Prometheus and Alertmanager"),
            .filters = tr("Configurations (*.yml *.yaml *.sh *.service *.container *.json *.env *.zip);;All files (*)"),
            .initialPath = m_lastFolder},
        [this](const QStringList& paths) { open(paths); });
}

void ClusterPage::chooseFolder()
{
    app::chooseFolder(this,
        {.title = tr("Choose a folder with configuration files, or a saved cluster"), .initialPath = m_lastFolder},
        [this](const QString& folder) { open({folder}); });
}

void ClusterPage::showDropHint(const QString& name) { m_openCard->showDropHint(name); }

/// Makes Enter click the focused button, as desktop users expect. Qt only does that in dialogs.
void ClusterPage::keyPressEvent(QKeyEvent* event)
{
    auto* button = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && button != nullptr)
        return button->click();
    if (event->key() == Qt::Key_Escape)
        return Q_EMIT backRequested();
    QWidget::keyPressEvent(event);
}

void ClusterPage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

void ClusterPage::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_backButton->setIcon(symbolIcon(Symbol::Back, colors.text));
    m_themeButton->setIcon(symbolIcon(Symbol::Theme, colors.text));
    m_recentTitle->setFont(Theme::font(1.15, QFont::DemiBold));
    updateLayout();
}

/// Stacks the two cards in a narrow window, with the card for opening files on top.
void ClusterPage::updateLayout()
{
    constexpr int sideBySideWidthMin = 980, threeColumnsWidthMin = 980, twoColumnsWidthMin = 620;
    const int sideMargin = width() >= scaledToFont(twoColumnsWidthMin) ? 32 : 8;
    m_scroll->widget()->layout()->setContentsMargins(sideMargin, 24, sideMargin, 24);
    m_cardsLayout->setDirection(
        width() >= scaledToFont(sideBySideWidthMin) ? QBoxLayout::LeftToRight : QBoxLayout::BottomToTop);
    const int columns = width() >= scaledToFont(threeColumnsWidthMin) ? 3
        : width() >= scaledToFont(twoColumnsWidthMin)                 ? 2
                                                                      : 1;
    for (int i = 0; i < m_recentCards.size(); ++i)
        m_recentGrid->addWidget(m_recentCards[i], i / columns, i % columns);
    for (int i = 0; i < 3; ++i)
        m_recentGrid->setColumnStretch(i, i < columns ? 1 : 0);
}

} // namespace halab::app
