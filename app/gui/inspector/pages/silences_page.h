#pragma once

#include "gui/inspector/pages/card_page.h"

#include <functional>

namespace halab::app {

class SilenceTools;

/// Asks the Alertmanager `node` to expire the silence with this ID, and tells the user if that fails. Calls `done`
/// after the response, unless `context` is gone.
void expireSilence(
    LabAccess& lab, const QString& node, const QString& id, QObject* context, const std::function<void()>& done = {});

/// The inspector page that lists an Alertmanager's silences, and lets the user create, expire, save and import them.
class SilencesPage : public ApiCardPage {
    Q_OBJECT

public:
    SilencesPage(LabAccess& controller, QWidget* parent);

    void open(const InspectionTarget& inspected) override;
    void show(const InspectionTarget& inspected) override;
    void clear() override;

protected:
    void onCardAction(const QString& card, const QString& action) override;

private:
    SilenceTools* m_tools;
};

} // namespace halab::app
