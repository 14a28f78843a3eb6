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

struct AccessibilityToggle {
    const char* settingsKey;
    const char* text;
    const char* toolTip;
    /// Returns the field of the settings that this toggle controls.
    bool& (*flagIn)(Theme::Accessibility&);
};

/// The on/off options of the accessibility menu. Their settings keys must stay compatible with earlier releases.
constexpr std::array<AccessibilityToggle, 3> accessibilityToggles{{
    {"ease/contrast", QT_TRANSLATE_NOOP("Accessibility", "&Strong contrast"),
        QT_TRANSLATE_NOOP("Accessibility", "Use black, white and a few strong colours"),
        [](Theme::Accessibility& settings) -> bool& { return settings.strongContrast; }},
    {"ease/motion", QT_TRANSLATE_NOOP("Accessibility", "Less &motion"),
        QT_TRANSLATE_NOOP("Accessibility", "Show packets without movement, and stop all spinning symbols"),
        [](Theme::Accessibility& settings) -> bool& { return settings.lessMotion; }},
    {"ease/targets", QT_TRANSLATE_NOOP("Accessibility", "&Larger buttons"),
        QT_TRANSLATE_NOOP("Accessibility", "Make all buttons at least 44 pixels high"),
        [](Theme::Accessibility& settings) -> bool& { return settings.largeTargets; }},
}};

constexpr std::array<std::pair<AnnouncementVerbosity, const char*>, 3> verbosityMenuItems{{
    {AnnouncementVerbosity::Steps, QT_TRANSLATE_NOOP("Accessibility", "Announce only the s&teps")},
    {AnnouncementVerbosity::MainEvents, QT_TRANSLATE_NOOP("Accessibility", "Announce the main events, t&oo")},
    {AnnouncementVerbosity::Everything, QT_TRANSLATE_NOOP("Accessibility", "Announce &every packet")},
}};

struct AccessibilityText {
    Q_DECLARE_TR_FUNCTIONS(Accessibility)
};

} // namespace

void applySavedAccessibility()
{
    Theme::Accessibility saved;
    for (const auto& toggle : accessibilityToggles)
        toggle.flagIn(saved) = QSettings().value(QLatin1String(toggle.settingsKey), false).toBool();
    Theme::instance().setAccessibility(saved);
}

void addAccessibilityMenu(QMenu& viewMenu, Announcer& announcer)
{
    auto* menu = viewMenu.addMenu(AccessibilityText::tr("A&ccessibility"));
    menu->setToolTipsVisible(true);
    for (const auto& toggle : accessibilityToggles) {
        auto* action = menu->addAction(AccessibilityText::tr(toggle.text));
        action->setObjectName(QLatin1String(toggle.settingsKey));
        action->setToolTip(AccessibilityText::tr(toggle.toolTip));
        action->setCheckable(true);
        auto current = Theme::instance().accessibility();
        action->setChecked(toggle.flagIn(current));
        QObject::connect(action, &QAction::toggled, menu, [&toggle](bool on) {
            auto settings = Theme::instance().accessibility();
            toggle.flagIn(settings) = on;
            Theme::instance().setAccessibility(settings);
            QSettings().setValue(QLatin1String(toggle.settingsKey), on);
        });
    }
    menu->addSection(AccessibilityText::tr("Screen reader"));
    auto* group = new QActionGroup(menu);
    for (const auto& [verbosity, text] : verbosityMenuItems) {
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
