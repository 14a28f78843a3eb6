#include "gui/shell/navigation.h"

#include "common/language.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/home_page.h"
#include "gui/shell/lab_opener.h"
#include "gui/shell/links.h"
#include "gui/shell/main_window.h"
#include "gui/shell/notice_bar.h"
#include "gui/shell/tab_keeper.h"
#include "gui/shell/window_pages.h"

#include <QApplication>
#include <QBoxLayout>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace navigation_detail {

constexpr qsizetype mistakesShownMax = 8;

QString noteOf(const QList<Location>& trail)
{
    QJsonArray places;
    for (const auto& place : trail)
        places << QJsonArray{place.lab, place.page, place.link};
    return QString::fromUtf8(QJsonDocument(places).toJson(QJsonDocument::Compact));
}

QList<Location> trailIn(const QString& note)
{
    QList<Location> trail;
    for (const QJsonValue place : QJsonDocument::fromJson(note.toUtf8()).array())
        trail << Location{.lab = place[0].toString(), .page = place[1].toString(), .link = place[2].toString()};
    return trail;
}

/// Closes any popup and modal dialog. Returns true if there was a dialog, in which case Back does nothing more, as on a
/// phone.
bool closeDialog()
{
    if (auto* menu = QApplication::activePopupWidget())
        menu->close();
    auto* dialog = QApplication::activeModalWidget();
    if (dialog)
        dialog->close();
    return dialog != nullptr;
}

} // namespace navigation_detail

AddressChoices languageChoices()
{
    AddressChoices choices;
    for (const auto& code : languageCodes())
        choices.languages << QString::fromStdString(code);
    return choices;
}

Navigation::Navigation(MainWindow& window, std::unique_ptr<AddressBar> bar, LinkOpener openLink)
    : QObject(&window)
    , m_window(window)
    , m_bar(std::move(bar))
    , m_openLink(std::move(openLink))
    , m_keeper(new TabKeeper(window.controller(), window.pages(), window.labs()))
    , m_notices(new NoticeBar(window.centralWidget()))
{
    qobject_cast<QBoxLayout*>(window.centralWidget()->layout())->insertWidget(0, m_notices);
    window.labs().setKeeper(m_keeper);
    connect(m_keeper, &TabKeeper::said, m_notices, &NoticeBar::say);
    connect(m_keeper, &TabKeeper::outdated, m_notices, &NoticeBar::clear);
    connect(&window.pages(), &WindowPages::moved, this, &Navigation::noteMove);
    connect(&window.links(), &Links::opening, this, [this](bool isUnderWay) {
        m_isLinkOpening = isUnderWay;
        QMetaObject::invokeMethod(this, &Navigation::follow, Qt::QueuedConnection);
    });
    m_bar->changed = [this] { arrive(); };
    m_bar->used = [this] {
        m_asked.ignored.clear();
        follow();
    };
    begin();
}

/// Inside a frame, such as on a blog or learning platform, finished steps don't block leaving: the tab is not
/// responsible for storing them there.
bool Navigation::isAtStake() const { return m_keeper->isAtStake(!m_bar->isFramed()) && !m_asked.embed; }

void Navigation::begin()
{
    auto choices = languageChoices();
    for (const auto& lab : m_window.labs().labs()) {
        choices.labs.insert(lab.id, lab.timings);
        choices.folders.insert(QFileInfo(lab.folder).fileName().toLower(), lab.id);
    }
    const auto current = m_bar->current();
    m_asked = readAddress(current.query, choices);
    const Location asked{.lab = m_asked.lab, .page = m_asked.page, .link = current.fragment};
    m_trail = navigation_detail::trailIn(current.note); // after a reload
    if (m_trail.isEmpty())
        m_trail << asked;
    if (!m_asked.timing.isEmpty())
        m_window.homePage()->showTiming(m_asked.timing);
    noteMove();
    open(asked);
}

void Navigation::arrive()
{
    const auto current = m_bar->current();
    const auto before = std::exchange(m_trail, navigation_detail::trailIn(current.note));
    if (m_trail.isEmpty()) { // the user entered a fragment; the same fragment again creates no new entry
        m_trail = before;
        if (current.fragment.isEmpty())
            m_trail << before.back();
        else if (current.fragment != entry().fragment)
            m_trail << Location{.link = current.fragment};
        m_bar->replace(entry());
    }
    if (std::exchange(m_awaited, 0) == m_trail.size())
        return follow();
    m_window.links().cancel();
    if (!navigation_detail::closeDialog() || current.note.isEmpty())
        open(m_trail.back());
    // Go forward again instead of adding an entry: browsers skip entries that a page adds in response to Back.
    if (before.size() > m_trail.size() && m_window.pages().trail() == before)
        return go(before.size() - m_trail.size());
    follow();
}

void Navigation::open(const Location& location)
{
    auto& pages = m_window.pages();
    auto& labs = m_window.labs();
    while (pages.isFront() && pages.trail().size() > m_trail.size())
        pages.goBack();
    if (pages.trail().back() == location)
        return;
    if (!location.link.isEmpty())
        return m_openLink(location.link);
    if (location.page == Location::front)
        return m_notices->say(tr("Forward cannot open this page again. Open it as you did before."));
    if (location == Location())
        return labs.showStartPage();
    if (location.page == Location::clusters)
        return labs.showClusterPage();
    if (m_keeper->reopen(location, m_asked.timing))
        return;
    if (location.page == Location::cluster)
        labs.showClusterPage();
    m_notices->say(tr("This address names a cluster or a lab that this tab does not have. Open its files again."));
}

/// Clears the previous page's notices. URL warnings stay until the user interacts, because a link may open late.
void Navigation::noteMove()
{
    m_notices->clear();
    for (const auto& sentence : m_asked.ignored.mid(0, navigation_detail::mistakesShownMax))
        m_notices->say(sentence);
    if (const auto more = m_asked.ignored.size() - navigation_detail::mistakesShownMax; more > 0)
        m_notices->say(tr("Further parameters that were ignored: %1").arg(more));
    if (!m_window.controller().isOpen() && m_keeper->hasWaitingCluster())
        m_notices->offer(tr("Your cluster is not saved. It ends with this tab."), tr("Open it"),
            [this] { m_keeper->reopen({.page = Location::cluster}); });
    QMetaObject::invokeMethod(this, &Navigation::follow, Qt::QueuedConnection); // the window may navigate again at once
}

void Navigation::follow()
{
    if (m_awaited > 0 || m_isLinkOpening)
        return;
    const auto wanted = m_window.pages().trail();
    const auto common = std::ranges::mismatch(m_trail, wanted).in1 - m_trail.begin();
    const auto staying = std::max<qsizetype>(common, 1);
    if (m_trail.size() > staying && (common == wanted.size() || m_bar->canAdd()))
        return go(staying - m_trail.size());
    if (common == 0 && m_bar->canAdd()) { // the visit began on another page, whose entry becomes the start page
        m_trail = wanted.mid(0, 1);
        m_bar->replace(entry());
    }
    while (m_trail.size() < wanted.size() && m_bar->canAdd()) {
        m_trail << wanted[m_trail.size()];
        if (!m_bar->add(entry()))
            m_trail.removeLast();
    }
    m_trail.back() = wanted.back();
    m_bar->replace(entry());
}

void Navigation::go(qsizetype entries)
{
    m_awaited = m_trail.size() + entries;
    m_bar->go(int(entries));
}

AddressBar::Entry Navigation::entry() const
{
    auto place = m_trail.back();
    if (place.page == Location::front && place.link.isEmpty())
        place = m_window.pages().location();
    auto asked = m_asked;
    asked.lab = place.link.isEmpty() ? place.lab : QString();
    asked.page = place.link.isEmpty() ? place.page : QString();
    if (!asked.timing.isEmpty())
        asked.timing = asked.lab.isEmpty() ? m_window.homePage()->timing()
                                           : QString::fromStdString(m_window.controller().options().timing);
    const bool isShown = m_trail.back() == m_window.pages().trail().back();
    return {.query = queryOf(asked),
        .fragment = place.link,
        .note = navigation_detail::noteOf(m_trail),
        .title = isShown ? m_window.windowTitle() : tr("HA Lab")};
}

} // namespace halab::app
