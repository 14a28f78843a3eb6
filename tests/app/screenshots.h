#pragma once

// Pictures of the window's states, for people to look at: build/PRESET/screenshots/NAME.png.

#include "app/waiting.h"

#include <QDir>
#include <QPixmap>
#include <QTest>
#include <QWidget>

namespace halab::test {

inline void saveScreenshot(QWidget& widget, const QString& name)
{
    const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS", QStringLiteral("screenshots"));
    QDir().mkpath(folder);
    comeToRest();
    constexpr int quick = 80; // the same picture in a larger file: tests write a thousand of them
    QVERIFY2(widget.grab().save(folder + u'/' + name + QStringLiteral(".png"), "PNG", quick),
        "the picture could not be written");
}

} // namespace halab::test
