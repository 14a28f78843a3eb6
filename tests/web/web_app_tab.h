#pragma once

// Drives the HA Lab web app in a Chromium tab as a student would. Widgets are located by their accessible names,
// through the page's halab.places().

#include "oracle/browser.h"

#include <QAccessible>
#include <QTest>

#include <algorithm>
#include <utility>

namespace halab::test {

class WebAppTab : public Browser {
public:
    /// The timeout for waiting on the web app. It is generous because the test machine may be busy.
    static constexpr int timeoutMs = 120'000;

    using Browser::Browser;

    /// Sets the window size and waits for the app's first frame. Returns false on failure.
    bool waitForStart(int width = 1440, int height = 900)
    {
        if (!isReady())
            return false;
        setWindow(width, height, false);
        return becomes("window.halab && document.getElementById('loading')?.hidden", timeoutMs);
    }
    /// Reloads the page, like F5. Returns true once the app has started again.
    bool reload()
    {
        evaluate("window.isOldPage = true");
        call("Page.reload", {});
        return becomes("!window.isOldPage && window.halab && document.getElementById('loading')?.hidden", timeoutMs);
    }

    /// Returns the first visible, enabled widget whose name starts with `name`, or an empty object. A non-empty `roles`
    /// restricts its QAccessible role.
    QJsonObject find(const QString& name, const QList<int>& roles = {})
    {
        // Wait two frames, so that the page has drawn and applied pending layout changes.
        const auto text = evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
                                   ".then(() => window.halab ? halab.places() : '[]')")
                              .toString();
        const auto widgets = QJsonDocument::fromJson(text.toUtf8()).array();
        const auto found = std::ranges::find_if(widgets, [&](const QJsonValue& widget) {
            return widget["name"].toString().startsWith(name) && !widget["disabled"].toBool() &&
                (roles.isEmpty() || roles.contains(widget["role"].toInt()));
        });
        return found == widgets.end() ? QJsonObject() : found->toObject();
    }
    bool waitForWidget(const QString& name)
    {
        return eventually([&] { return !find(name).isEmpty(); }, timeoutMs);
    }

    /// Clicks the named widgets in order, each as soon as it is visible and has stopped moving.
    void clickInOrder(const QStringList& names)
    {
        for (const auto& name : names) {
            const QList<int> roles{QAccessible::Button, QAccessible::RadioButton, QAccessible::ListItem};
            QJsonObject widget;
            const auto isStationary = [&] {
                const auto before = std::exchange(widget, find(name, roles));
                return !widget.isEmpty() && widget["x"] == before["x"] && widget["y"] == before["y"];
            };
            QVERIFY2(eventually(isStationary, timeoutMs), qPrintable("there is no " + name));
            clickAt(widget["x"].toDouble(), widget["y"].toDouble());
        }
    }

    /// Saves <name>.png in the directory HALAB_SCREENSHOTS, if that is set.
    void saveScreenshot(const QString& name)
    {
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS");
        if (folder.isEmpty())
            return;
        QDir().mkpath(folder);
        writeFile(folder + "/" + name + ".png", screenshot());
    }
};

} // namespace halab::test
