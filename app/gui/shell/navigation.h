#pragma once

// Keeps the address, the title and the history of a browser's tab in step with the window.
//
// The history has an entry for each place on the way from the start page to what is shown (WindowPages::trail()), so
// the browser's Back and the window's own go the same way. The window leads: Back and Forward only ask it to move, and
// wherever it then is, the history follows.

#include "gui/kit/platform/address.h"
#include "gui/shell/asked_address.h"
#include "gui/shell/location.h"

#include <QObject>

#include <functional>
#include <memory>

namespace halab::app {

class MainWindow;
class NoticeBar;
class TabKeeper;

class Navigation : public QObject {
    Q_OBJECT

public:
    using LinkOpener = std::function<void(const QString& fragment)>;

    /// Opens what the address names, and says what is wrong in it. It belongs to the window.
    Navigation(MainWindow& window, std::unique_ptr<AddressBar> bar, LinkOpener openLink);

    /// Whether the browser has to ask before it leaves the page.
    bool isAtStake() const;
    NoticeBar& notices() const { return *m_notices; }

private:
    void begin();
    /// The browser is at another entry.
    void arrive();
    void open(const Location& location);
    void noteMove();
    void follow();
    void go(qsizetype entries);
    /// For the last place of m_trail.
    AddressBar::Entry entry() const;

    MainWindow& m_window;
    std::unique_ptr<AddressBar> m_bar;
    LinkOpener m_openLink;
    TabKeeper* m_keeper;
    NoticeBar* m_notices;
    AskedAddress m_asked;
    QList<Location> m_trail; ///< of the history, up to its current entry; never empty
    qsizetype m_awaited = 0; ///< the length that it has when go() is done; 0: none is under way
    bool m_isLinkOpening = false; ///< meanwhile the address stays as it is
};

/// The languages that an address can ask for, and no labs.
AddressChoices languageChoices();

} // namespace halab::app
