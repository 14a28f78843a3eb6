#include "gui/views/accessibility/accessibility_menu.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/accessibility/announcer.h"

#include <QActionGroup>
#include <QCoreApplication>
#include <QMenu>
#include <QSettings>

#include <array>

namespace halab::app {

namespace {

struct Switch {
    const char* key;
    const char* text;
    const char* about;
    /// Returns the field of the settings that this toggle controls.
    bool& (*value)(Theme::Accessibility&);
};

/// The settings keys must stay compatible with earlier releases.
constexpr std::array<Switch, 3> switches{{
    {"ease/contrast", QT_TRANSLATE_NOOP("Accessibility", "&Strong contrast"),
        QT_TRANSLATE_NOOP("Accessibility", "Use black, white and a few strong colours"),
        [](Theme::Accessibility& wanted) -> bool& { return wanted.strongContrast; }},
    {"ease/motion", QT_TRANSLATE_NOOP("Accessibility", "Less &motion"),
        QT_TRANSLATE_NOOP("Accessibility", "Show packets without movement, and stop all spinning symbols"),
        [](Theme::Accessibility& wanted) -> bool& { return wanted.lessMotion; }},
    {"ease/targets", QT_TRANSLATE_NOOP("Accessibility", "&Larger buttons"),
        QT_TRANSLATE_NOOP("Accessibility", "Make all buttons at least 44 pixels high"),
        [](Theme::Accessibility& wanted) -> bool& { return wanted.largeTargets; }},
}};

constexpr std::array<std::pair<Verbosity, const char*>, 3> verbosities{{
    {Verbosity::Steps, QT_TRANSLATE_NOOP("Accessibility", "Announce only the s&teps")},
    {Verbosity::MainEvents, QT_TRANSLATE_NOOP("Accessibility", "Announce the main events, t&oo")},
    {Verbosity::Everything, QT_TRANSLATE_NOOP("Accessibility", "Announce &every packet")},
}};

struct AccessibilityText {
    Q_DECLARE_TR_FUNCTIONS(Accessibility)
};

} // namespace

void applyKeptAccessibility()
{
    Theme::Accessibility kept;
    for (const auto& one : switches)
        one.value(kept) = QSettings().value(QLatin1String(one.key), false).toBool();
    Theme::instance().setAccessibility(kept);
}

void addAccessibility(QMenu& view, Announcer& announcer)
{
    auto* menu = view.addMenu(AccessibilityText::tr("A&ccessibility"));
    menu->setToolTipsVisible(true);
    for (const auto& one : switches) {
        auto* action = menu->addAction(AccessibilityText::tr(one.text));
        action->setObjectName(QLatin1String(one.key));
        action->setToolTip(AccessibilityText::tr(one.about));
        action->setCheckable(true);
        auto now = Theme::instance().accessibility();
        action->setChecked(one.value(now));
        QObject::connect(action, &QAction::toggled, menu, [&one](bool on) {
            auto wanted = Theme::instance().accessibility();
            one.value(wanted) = on;
            Theme::instance().setAccessibility(wanted);
            QSettings().setValue(QLatin1String(one.key), on);
        });
    }
    menu->addSection(AccessibilityText::tr("Screen reader"));
    auto* group = new QActionGroup(menu);
    for (const auto& [verbosity, text] : verbosities) {
        auto* action = group->addAction(AccessibilityText::tr(text));
        action->setObjectName(QStringLiteral("telling:%1").arg(int(verbosity)));
        action->setCheckable(true);
        action->setChecked(announcer.verbosity() == verbosity);
        QObject::connect(action, &QAction::triggered, &announcer,
            [&announcer, verbosity = verbosity] { announcer.setVerbosity(verbosity); });
    }
    menu->addActions(group->actions());
}

} // namespace halab::app
