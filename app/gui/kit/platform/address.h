#pragma once

// Access to the page's URL and the browser's history. The code in gui/shell/ parses the URL and keeps it and the
// history in sync with the window.

#include <QString>

#include <functional>
#include <memory>

namespace halab::app {

class AddressBar {
public:
    /// An entry of the browser's history.
    struct Entry {
        QString query; ///< The URL's query string, percent-encoded and without the "?".
        QString fragment = {}; ///< The URL fragment, without the "#".
        /// Data that HA Lab has stored in this history entry. Empty if HA Lab did not write the entry.
        QString state = {};
        QString title = {};
    };

    virtual ~AddressBar() = default;

    virtual Entry current() const = 0;
    virtual void replace(const Entry& entry) = 0;
    /// Adds a browser history entry after the current entry. canPush() must be true. Returns false if the browser
    /// rejects the new entry.
    virtual bool push(const Entry& entry) = 0;
    /// Returns true if a history entry may be added. Returns false in a frame, whose history belongs to the outer page,
    /// and after the browser has rejected an entry. Also returns false until the user interacts with the page, so that
    /// a visitor who only looks can leave by pressing Back once.
    virtual bool canPush() const = 0;
    /// Returns true inside another page's frame, where the URL and the history are left unchanged.
    virtual bool isFramed() const = 0;
    /// Moves `delta` entries forward, or back if negative. Calls onEntryChanged when done.
    virtual void go(int delta) = 0;

    /// Called when the current entry changes by Back, Forward, go() or an edited fragment.
    std::function<void()> onEntryChanged;
    /// Called when the user first interacts with the page.
    std::function<void()> onFirstInteraction;
};

/// Creates the interface to the browser's address bar and history. Returns nullptr in the desktop build.
std::unique_ptr<AddressBar> makeAddressBar();

} // namespace halab::app
