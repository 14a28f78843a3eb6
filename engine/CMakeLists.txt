halab_add_shared_pch(pch_engine cmake/pch/engine.h Qt6::Core tl::expected)
halab_add_shared_pch(pch_engine_hot cmake/pch/engine.h Qt6::Core tl::expected)
halab_optimize(pch_engine_hot)

# From the ground up: each module links only what stands below it.
halab_module(base HOT DEPENDS Qt6::Core yaml-cpp::yaml-cpp PkgConfig::YAML tl::expected PkgConfig::RE2 PkgConfig::XXHASH PkgConfig::ZSTD ZLIB::ZLIB Snappy::snappy)
target_link_libraries(halab_base PRIVATE PkgConfig::ZIP)
halab_module(host HOT DEPENDS halab::base Qt6::Network crypt)
halab_embed(halab_host host/web/page.css host/web/page.js)

halab_module(redact HOT DEPENDS halab::base)
halab_module(kubernetes HOT DEPENDS halab::base)
halab_module(model HOT DEPENDS halab::host)
halab_module(exposition HOT DEPENDS halab::model)
halab_module(gotemplate DEPENDS halab::model)
halab_module(tsdb HOT DEPENDS halab::model)
halab_module(promql HOT DEPENDS halab::tsdb)
halab_module(memberlist HOT DEPENDS halab::host)

halab_module(classroom DEPENDS halab::host)

halab_module(receiver DEPENDS halab::model halab::exposition)
halab_module(prometheus HOT DEPENDS halab::promql halab::exposition halab::gotemplate)
halab_embed(halab_prometheus
    prometheus/ui/index.html prometheus/ui/style.css prometheus/ui/favicon.svg prometheus/ui/script.js
    prometheus/ui/api.js prometheus/ui/values.js prometheus/ui/panel.js prometheus/ui/completion.js prometheus/ui/chart.js prometheus/ui/axes.js
    prometheus/ui/alerting.js prometheus/ui/targets.js prometheus/ui/status.js)
halab_module(alertmanager HOT DEPENDS halab::model halab::exposition halab::gotemplate halab::memberlist)
halab_embed(halab_alertmanager
    alertmanager/template/default/messages.tmpl alertmanager/template/default/later.tmpl
    alertmanager/template/default/email.tmpl)
halab_protobuf(halab_alertmanager ${CMAKE_CURRENT_SOURCE_DIR}/alertmanager/state.proto)
halab_embed(halab_alertmanager
    alertmanager/ui/index.html alertmanager/ui/script.js alertmanager/ui/style.css alertmanager/ui/favicon.svg)

halab_module(explain DEPENDS halab::alertmanager)
halab_module(exercise HOT DEPENDS halab::prometheus halab::alertmanager halab::redact)
halab_module(routetest DEPENDS halab::exercise)
halab_module(cluster HOT DEPENDS halab::exercise halab::explain halab::receiver halab::kubernetes)
halab_embed(halab_cluster conf/high_availability/prometheus.yml conf/high_availability/rules.yml
    conf/high_availability/alertmanager.yml)
halab_module(drill HOT DEPENDS halab::cluster)
halab_module(deploy DEPENDS halab::cluster)
halab_module(check DEPENDS halab::deploy)
halab_module(export DEPENDS halab::check)
halab_module(lab HOT DEPENDS halab::check halab::drill)
halab_module(share DEPENDS halab::lab)
halab_module(analysis DEPENDS halab::lab halab::export)
halab_module(running DEPENDS halab::analysis)

# All modules that the command line uses.
add_library(halab_engine INTERFACE)
add_library(halab::engine ALIAS halab_engine)
target_link_libraries(halab_engine INTERFACE halab::running halab::share halab::routetest)
