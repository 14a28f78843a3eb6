#pragma once

// The page in a tab of Chromium, used as a student does: by the names of what she sees (web/places.cpp).

#include "oracle/browser.h"

#include <QAccessible>
#include <QTest>

#include <algorithm>
#include <utility>

namespace halab::test {

class OpenPage : public Browser {
public:
    static constexpr int patience = 120'000; ///< a busy machine takes its time

    using Browser::Browser;

    /// Gives the tab its size, and waits for the program's first picture.
    bool hasStarted(int width = 1440, int height = 900)
    {
        if (!isReady())
            return false;
        setWindow(width, height, false);
        return becomes("window.halab && document.getElementById('loading')?.hidden", patience);
    }
    /// As F5; whether the program is there again.
    bool reload()
    {
        evaluate("window.isOldPage = true");
        call("Page.reload", {});
        return becomes("!window.isOldPage && window.halab && document.getElementById('loading')?.hidden", patience);
    }

    /// What can be seen and begins with `name`; empty if there is nothing.
    QJsonObject find(const QString& name, const QList<int>& roles = {})
    {
        // Two frames later: the page has drawn, and has moved what it is moving.
        const auto text = evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
                                   ".then(() => window.halab ? halab.places() : '[]')")
                              .toString();
        const auto places = QJsonDocument::fromJson(text.toUtf8()).array();
        const auto found = std::find_if(places.begin(), places.end(), [&](const QJsonValue& place) {
            return place["name"].toString().startsWith(name) && !place["disabled"].toBool() &&
                (roles.isEmpty() || roles.contains(place["role"].toInt()));
        });
        return found == places.end() ? QJsonObject() : found->toObject();
    }
    bool sees(const QString& name)
    {
        return eventually([&] { return !find(name).isEmpty(); }, patience);
    }

    /// Clicks one after the other, each as soon as it is there and stands still.
    void play(const QStringList& names)
    {
        for (const auto& name : names) {
            const QList<int> roles{QAccessible::Button, QAccessible::RadioButton, QAccessible::ListItem};
            QJsonObject place;
            const auto standsStill = [&] {
                const auto before = std::exchange(place, find(name, roles));
                return !place.isEmpty() && place["x"] == before["x"] && place["y"] == before["y"];
            };
            QVERIFY2(eventually(standsStill, patience), qPrintable("there is no " + name));
            clickAt(place["x"].toDouble(), place["y"].toDouble());
        }
    }

    void keepPicture(const QString& name)
    {
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS");
        if (folder.isEmpty())
            return;
        QDir().mkpath(folder);
        writeFile(folder + "/" + name + ".png", screenshot());
    }
};

} // namespace halab::test
